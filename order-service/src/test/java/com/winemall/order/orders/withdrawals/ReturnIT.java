package com.winemall.order.orders.withdrawals;

import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// A return is requested, received and declined as a whole.
@OrderServiceTest
class ReturnIT {

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    @AutoClose private final Shop shop;

    ReturnIT(JdbcClient jdbc, TransactionOperations transaction, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.shop = new Shop(port);
    }

    @Test
    void a_return_of_two_wines_is_listed_once_and_received_with_one_refund() {
        var order = shop.delivered();
        var requested = requestAll(order);
        var receipt = "/api/returns/" + requested.text("id") + "/receipt";
        var lines = "\"lines\":[%s]".formatted(linesOf(requested, "{\"id\":%s,\"restock\":true}"));
        assertThat(openReturns()).containsOnlyOnce(requested.text("id"));

        var preview =
                shop.admin.post(receipt + "/preview", "{%s,\"deduction\":500}".formatted(lines));
        shop.customer.post(receipt, "{%s}".formatted(lines)).expect(403);
        var cellar = shop.newStaff("CELLAR");
        cellar.post(receipt, "{%s,\"deduction\":500}".formatted(lines)).expect(200);
        var retried = cellar.post(receipt, "{%s,\"deduction\":500}".formatted(lines)).expect(200);

        assertThat(preview.number("/quote/refund")).isEqualTo(TOTAL - 500);
        assertThat(retried.text("/parts/0/status")).isEqualTo("REFUNDED");
        assertThat(retried.number("/parts/0/deduction")).isEqualTo(500);
        assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(TOTAL - 500);
        shop.awaitRefunds(order, "REFUNDED");
        assertThat(openReturns()).doesNotContain(requested.text("id"));
        shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_deferred_discount_is_stored_and_then_waived_with_the_missing_bottles() {
        var order = shop.placed();
        var lines = List.of(new PricedLine(BAROLO, LocalizedText.of("Barolo"), 100_000, 3));
        shop.saga.send(
                new OrderCompleted(
                        order,
                        2,
                        shop.customer.id(),
                        lines,
                        null,
                        300_000,
                        90_000,
                        210_000,
                        false,
                        TestClock.now().plus(Shop.WINDOW),
                        300_000L,
                        null,
                        null,
                        null,
                        null,
                        null));
        shop.customer.awaitStatus(order, "NOTPAYED");
        shop.deliver(shop.pay(order));
        var requested =
                shop.customer.post(order, "returns", Shop.linesOf(new OrderLine(BAROLO, 3)));
        var path = "/api/returns/" + requested.text("id");

        var received =
                shop.admin.post(
                        path + "/receipt",
                        "{\"lines\":[%s]}"
                                .formatted(
                                        linesOf(
                                                requested,
                                                "{\"id\":%s,\"restock\":true,\"quantity\":1}")));
        shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));
        shop.awaitRefunds(order, "REFUNDED");
        assertThat(shop.brokenChecks()).isEmpty();
        var closed =
                shop.admin.post(
                        path + "/rejection",
                        "{\"lineIds\":[%s]}".formatted(linesOf(received, "%s")));

        assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(70_000);
        assertThat(received.number("deferred")).isEqualTo(60_000);
        assertThat(closed.at("/parts").findValuesAsString("waived")).contains("60000");
        assertThat(shop.get(order).number("total")).isEqualTo(140_000);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void only_its_customer_cancels_a_return_and_only_with_its_own_lines() {
        var order = shop.delivered();
        var requested = requestAll(order);
        var cancellation = "/api/returns/" + requested.text("id") + "/cancellation";
        var body = "{\"lineIds\":[%s]}".formatted(linesOf(requested, "%s"));
        var others = "{\"lineIds\":[%s]}".formatted(linesOf(requestAll(shop.delivered()), "%s"));
        assertThat(shop.get(order, "/withdrawals").at("/returnable")).isEmpty();

        shop.newCustomer().post(cancellation, body).expect(404);
        shop.customer.post(cancellation, others).expect(404);
        var cancelled = shop.customer.post(cancellation, body).expect(200);

        assertThat(cancelled.text("/parts/0/status")).isEqualTo("ENDED");
        assertThat(shop.get(order, "/withdrawals").at("/returnable")).hasSize(2);
    }

    @Test
    void stored_rows_become_one_return_for_each_settled_request_and_one_for_all_open_ones()
            throws IOException {
        var migration =
                new ClassPathResource("db/migration/V22__group_withdrawals_into_returns.sql")
                        .getContentAsString(StandardCharsets.UTF_8);
        var returns =
                transaction.execute(status -> {
                    status.setRollbackOnly();
                    jdbc.sql(
                                    """
                                    create temporary table withdrawal as
                                    select lpad(line::text, 32, '0')::uuid as id, line, order_id, requested_at, status, refunded_in_advance
                                    from (values (1, 'a', 1, 'REFUNDED', false), (2, 'a', 1, 'ENDED', false),
                                                 (3, 'a', 2, 'REFUNDED', false), (4, 'a', 2, 'REQUESTED', false),
                                                 (5, 'a', 3, 'REFUNDED', true), (6, 'b', 2, 'REQUESTED', false))
                                        as stored (line, order_id, requested_at, status, refunded_in_advance)
                                    """)
                            .update();
                    jdbc.sql(migration).update();
                    return jdbc.sql(
                                    "select string_agg(line::text, ' ' order by line) from withdrawal group by return_id order by return_id")
                            .query(String.class)
                            .list();
                });

        assertThat(returns).containsExactly("1 2", "3 4 5", "6");
    }

    private TestResponse requestAll(OrderId order) {
        var lines = Shop.linesOf(new OrderLine(ALMAVIVA, 2), new OrderLine(BAROLO, 1));
        return shop.customer.post(order, "returns", lines).expect(201);
    }

    /// Formats the ID of each line of the return's first part.
    private static String linesOf(TestResponse returned, String format) {
        return returned.at("/parts/0/lines")
                .valueStream()
                .map(it -> format.formatted(it.get("id")))
                .collect(Collectors.joining(","));
    }

    private List<String> openReturns() {
        return shop.admin
                .get("/api/returns?dispatched=true&size=100")
                .at("/content")
                .valueStream()
                .map(it -> it.get("id").asString())
                .toList();
    }
}
