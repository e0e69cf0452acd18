package com.winemall.order;

import static com.winemall.order.Shop.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.SagaOutcomeListener;
import com.winemall.test.AddedColumns;
import com.winemall.test.TestClock;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Requests and outcomes while a newer version's migration adds columns.
@OrderServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private static final ProductId WINE = new ProductId(UUID.randomUUID());

    private final DataSource database;
    private final SagaOutcomeListener outcomes;
    private final Client customer;
    private final Client admin;

    AddedColumnsIT(DataSource database, SagaOutcomeListener outcomes, @LocalServerPort int port) {
        this.database = database;
        this.outcomes = outcomes;
        this.customer = Client.customer(port);
        this.admin = Client.admin(port);
    }

    @Test
    void no_request_fails_while_columns_are_added() {
        var plan =
                """
                {"name":"Noon","productId":"%s","quantity":1,"price":9000,"startsAt":"%s","endsAt":"%s"}
                """
                        .formatted(
                                WINE,
                                TestClock.now().plusSeconds(300),
                                TestClock.now().plusSeconds(600));
        var sale = admin.post("/api/sales", plan).expect(201).text("id");

        AddedColumns.assertHarmless(database, () -> orderAndCancel(sale));
    }

    private void orderAndCancel(String sale) {
        var order = customer.order(WINE, 1).expect(202).orderId();
        outcomes.handle(List.of(Shop.completed(order, 0, 0, WINDOW)));
        customer.pay(order, "tok_declined").expect(402);
        customer.post(order, "cancellation", "{}").expect(202);
        customer.get("/api/orders?size=1").expect(200);
        customer.get("/api/sales").expect(200);
        customer.get("/api/sales/" + sale).expect(200);
        assertThat(customer.get(order).expect(200).text("status")).isEqualTo("CANCELLED");
    }
}
