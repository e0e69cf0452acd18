package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/// A release from its planning to its cancellation, with all services.
@Tag(MallExtension.ONE_PROCESS)
class ReleaseIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    @Tag("nightly")
    void a_release_keeps_its_bottles_until_it_is_cancelled() {
        var wine = new OfferClient(MALL.client(), MALL.admin()).wine("Kept", 0);
        var product = "/api/products/" + wine;
        var start = Instant.now().plus(Duration.ofDays(1));
        var plan =
                Map.of(
                        "name",
                        "Kept",
                        "productId",
                        wine,
                        "quantity",
                        1,
                        "hasWaitlist",
                        true,
                        "startsAt",
                        start.toString(),
                        "endsAt",
                        start.plusSeconds(60).toString());
        var id = post("/api/sales", plan).expect(201).body().get("id").asString();
        var sale = "/api/sales/" + id;
        var customers = MALL.customers().create(2);
        var first = customers.getFirst();
        var waitlisted = customers.getLast();

        eventually(TIMEOUT).until(() -> get(sale).path("missing").asInt(0) == 1);
        post(product + "/receipts", Map.of("quantity", 3, "reference", "pallet", "saleId", id))
                .expect(200);
        eventually(TIMEOUT).until(() -> !get(sale).has("missing"));
        assertThat(get(product).get("available").asInt()).isZero();
        MALL.client().patch(product, MALL.admin(), Map.of("forSale", false)).expect(200);
        post(sale + "/open", Map.of()).expect(200);
        var paid = payable(enter(sale, first).expect(201).body());
        MALL.client()
                .post(
                        paid + "/payment",
                        first.accessToken(),
                        Map.of("method", "CARD", "token", "tok_ok"))
                .expect(200, 202);
        enter(sale, waitlisted).expect(202);

        eventually(TIMEOUT)
                .until(() ->
                        MALL.client().patch(sale, MALL.admin(), Map.of("quantity", 3)).status()
                                == 200);
        var served =
                payable(
                        eventually(TIMEOUT)
                                .until(
                                        () -> own(sale + "/entries/me", waitlisted),
                                        it -> it.has("orderId")));
        var due = Instant.parse(get(served).get("paymentDueAt").asString());
        assertThat(due).isAfter(Instant.now().plus(Duration.ofHours(23)));
        assertThat(due.atZone(ZoneId.of("Asia/Seoul")).getHour()).isBetween(9, 21);

        MALL.client()
                .put(sale + "/allocation-requests/me", first.accessToken(), Map.of("quantity", 2))
                .expect(200);
        post(sale + "/close", Map.of()).expect(200);
        var request =
                eventually(TIMEOUT)
                        .until(
                                () -> own(sale + "/allocation-requests/me", first),
                                it -> it.has("orderId"));
        assertThat(request.get("granted").asInt()).isEqualTo(1);
        var granted = payable(request);
        MALL.assertAuditHolds();

        post(sale + "/cancellation", Map.of("message", "The pallet fell.")).expect(200);
        eventually(TIMEOUT)
                .until(() ->
                        get(product + "/stock").get("onHand").asInt() == 3
                                && get(product + "/stock").get("held").asInt() == 0);
        assertThat(List.of(paid, served, granted))
                .allMatch(order -> get(order).get("status").asString().equals("CANCELLED"));
        eventually(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(get(paid + "/refunds?all=true").findValuesAsString("state"))
                                .containsExactly("REFUNDED"));
        var mailbox = new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
        eventually(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(mailbox.newest(100))
                                .filteredOn(email -> email.text().contains("The pallet fell."))
                                .extracting(email -> email.to())
                                .contains(first.email(), waitlisted.email()));
        MALL.assertAuditHolds();
    }

    @Test
    void a_replacement_is_rejected_until_the_release_frees_one_of_its_five_unsold_bottles() {
        var wine = new OfferClient(MALL.client(), MALL.admin()).wine("Broken", 6);
        var start = Instant.now().plus(Duration.ofDays(1));
        var plan =
                Map.of(
                        "name",
                        "Broken",
                        "productId",
                        wine,
                        "quantity",
                        6,
                        "startsAt",
                        start.toString(),
                        "endsAt",
                        start.plusSeconds(60).toString());
        var sale = "/api/sales/" + post("/api/sales", plan).expect(201).body().get("id").asString();
        post(sale + "/open", Map.of()).expect(200);
        var customer = MALL.customers().create(1).getFirst();
        var order = payable(enter(sale, customer).expect(201).body());
        MALL.client()
                .post(
                        order + "/payment",
                        customer.accessToken(),
                        Map.of("method", "CARD", "token", "tok_ok"))
                .expect(200, 202);
        eventually(TIMEOUT).until(() -> get(order).get("status").asString().equals("PREPARING"));
        post(order + "/shipment", Map.of("carrier", "CJ", "trackingNumber", "1")).expect(200);
        var bottle = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));

        var rejection = post(order + "/replacements", bottle).expect(409).body();

        assertThat(rejection.get("code").asString()).isEqualTo("NO_STOCK_TO_REPLACE");
        MALL.client().patch(sale, MALL.admin(), Map.of("quantity", 5)).expect(200);
        eventually(TIMEOUT).until(() -> get("/api/products/" + wine).get("available").asInt() == 1);
        post(order + "/replacements", bottle).expect(202);
        eventually(TIMEOUT)
                .until(() ->
                        get(order + "/replacements")
                                .findValuesAsString("status")
                                .equals(List.of("PREPARING")));
        post(sale + "/close", Map.of()).expect(200);
    }

    /// @return the path of the order, once it can be paid
    private static String payable(JsonNode withOrder) {
        var order = "/api/orders/" + withOrder.get("orderId").asString();
        eventually(TIMEOUT).until(() -> get(order).get("status").asString().equals("NOTPAYED"));
        return order;
    }

    private static MallResponse enter(String sale, Customer customer) {
        return MALL.client().post(sale + "/entries", customer.accessToken(), Map.of());
    }

    private static JsonNode own(String path, Customer customer) {
        return MALL.client().get(path, customer.accessToken()).expect(200).body();
    }

    private static JsonNode get(String path) {
        return MALL.client().get(path, MALL.admin()).expect(200).body();
    }

    private static MallResponse post(String path, Object body) {
        return MALL.client().post(path, MALL.admin(), body);
    }
}
