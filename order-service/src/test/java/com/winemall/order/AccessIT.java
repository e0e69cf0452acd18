package com.winemall.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestTokens;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Who may do what.
@OrderServiceTest
class AccessIT {

    private static final String ID = UUID.randomUUID().toString();
    private static final String ENTRY = "/api/sales/" + ID + "/entries";

    private final int port;

    AccessIT(@LocalServerPort int port) {
        this.port = port;
    }

    @ParameterizedTest
    @CsvSource({
        "/api/orders/{id}/shipment, CELLAR,  true",
        "/api/orders/{id}/shipment, SUPPORT, false",
        "/api/orders/{id}/delivery, CELLAR,  true",
        "/api/orders/{id}/delivery, SUPPORT, false",
        "/api/sales,               CELLAR,  false",
        "/api/sales,               SUPPORT, false",
        "/api/sales/{id}/open,     SUPPORT, false"
    })
    void staff_have_the_calls_of_their_role(String path, String role, boolean isAllowed) {
        var response = Client.staff(port, role).post(path.replace("{id}", ID), "{}");

        assertThat(response.code().equals("FORBIDDEN")).isEqualTo(!isAllowed);
    }

    @Test
    void an_address_has_to_be_confirmed_for_a_sale_and_for_a_backorder() {
        var unconfirmed = Client.newPerson(port, TestTokens::unconfirmed);
        var confirmed = Client.customer(port);

        unconfirmed.post(ENTRY, "{}").assertProblem(403, "EMAIL_NOT_CONFIRMED");
        confirmed.post(ENTRY, "{}").assertProblem(404, "SALE_NOT_FOUND");
        unconfirmed
                .post("/api/orders", order("BACKORDER"))
                .assertProblem(403, "EMAIL_NOT_CONFIRMED");
        confirmed.post("/api/orders", order("BACKORDER")).expect(202);
        unconfirmed.post("/api/orders", order("CANCEL")).expect(202);
    }

    private static String order(String whenOutOfStock) {
        return """
        {"lines":[{"productId":"%s","quantity":1}],"whenOutOfStock":"%s"}
        """
                .formatted(ID, whenOutOfStock);
    }
}
