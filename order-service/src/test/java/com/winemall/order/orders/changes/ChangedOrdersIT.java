package com.winemall.order.orders.changes;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.test.TestTokens;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// An integration with an API key reads the change feed.
@OrderServiceTest
class ChangedOrdersIT {

    private static final String CHANGES = "/api/orders/changes?cursor=";

    @AutoClose private final Shop shop;
    private final Client integration;
    private final JdbcClient jdbc;
    private final Map<String, JsonNode> copy = new HashMap<>();
    private String cursor = "";

    ChangedOrdersIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.shop = new Shop(port);
        this.integration = Client.newPerson(port, id -> TestTokens.apiKey(id, "CELLAR", "SUPPORT"));
    }

    @BeforeEach
    void read_the_orders_of_other_tests() {
        read(100);
    }

    @Test
    void an_order_comes_again_when_its_payment_or_a_refund_changes() {
        var order = shop.delivered();
        awaitCopy(order, "/payment/status", "CAPTURED");
        shop.refund(order, 5_000).expect(201);
        awaitCopy(order, "/refunds/0/status", "REFUNDED");

        update("refund set since = '2030-01-01T00:00Z'", order);
        awaitCopy(order, "/refunds/0/refundedAt", "2030-01-01T00:00:00Z");
        update("payment set reference = 'other'", order);
        awaitCopy(order, "/payment/reference", "other");

        assertThat(shop.newStaff("CELLAR").get(CHANGES).expect(200).content())
                .doesNotContain("capturedAt");
    }

    @Test
    void a_change_that_commits_after_a_later_one_is_not_missed(@Autowired DataSource database)
            throws SQLException {
        var slow = shop.paymentRequested();
        var fast = shop.paymentRequested();
        var change = "update customer_order set terms_version = 'new' where id = ?";

        try (var connection = database.getConnection();
                var statement = connection.prepareStatement(change)) {
            connection.setAutoCommit(false);
            statement.setObject(1, slow.value());
            statement.executeUpdate();
            jdbc.sql(change).param(fast.value()).update();
            read(1);
            connection.commit();
        }

        awaitCopy(slow, "/order/termsVersion", "new");
        awaitCopy(fast, "/order/termsVersion", "new");
    }

    @Test
    void an_order_that_has_not_changed_does_not_come_again() {
        var earlier = shop.paymentRequested();
        awaitCopy(earlier, "/order/status", "NOTPAYED");
        copy.clear();

        awaitCopy(shop.paymentRequested(), "/order/status", "NOTPAYED");

        assertThat(copy).doesNotContainKey(earlier.toString());
    }

    @Test
    void a_cursor_from_before_a_restore_is_rejected(@Autowired DataLossService dataLosses) {
        try {
            jdbc.sql("select record_data_loss()").query().singleRow();
            awaitAsTimePasses().until(() -> dataLosses.open().isPresent());

            integration.get(CHANGES + cursor).assertProblem(410, "CURSOR_INVALIDATED");
            integration.get(CHANGES + integration.get(CHANGES).text("cursor")).expect(200);
        } finally {
            jdbc.sql("delete from database_data_loss").update();
            awaitAsTimePasses().until(() -> dataLosses.open().isEmpty());
        }
    }

    @Test
    void a_malformed_cursor_and_too_large_a_size_are_rejected() {
        assertThat(integration.get(CHANGES + "yesterday").invalidField()).isEqualTo("cursor");
        integration.get(CHANGES + "&size=101").expect(400);
    }

    @Test
    void the_history_of_an_order_names_the_key_that_has_changed_it() {
        var order = shop.paid();

        integration.post(order, "shipment", Shop.PARCEL).expect(200);
        integration.post(order, "refunds", Shop.refundOf(1_000)).expect(201);

        var actions = shop.admin.get("/api/orders/" + order + "/actions").body();
        assertThat(actions.findValuesAsString("by")).containsOnly("Till (API)");
        assertThat(actions.findValuesAsString("subject")).containsExactly("REFUND", "STATUS");
        assertThat(actions.at("/0/refund").asLong()).isEqualTo(1_000);
        shop.awaitRefunds(order, "REFUNDED");
    }

    @Test
    void a_key_cannot_place_an_order_of_its_own() {
        integration.order(Shop.BAROLO, 1).assertProblem(403, "FORBIDDEN");
    }

    /// Changes a row without touching its order.
    private void update(String change, OrderId order) {
        jdbc.sql("update " + change + " where order_id = ?").param(order.value()).update();
    }

    private void awaitCopy(OrderId order, String field, String value) {
        await().untilAsserted(() -> {
            read(1);
            assertThat(copy)
                    .hasEntrySatisfying(
                            order.toString(),
                            it -> assertThat(it.at(field).asString("")).isEqualTo(value));
        });
    }

    private void read(int size) {
        TestResponse response;
        do {
            response = integration.get(CHANGES + cursor + "&size=" + size).expect(200);
            response.at("changes").forEach(it -> copy.put(it.at("/order/id").asString(), it));
            cursor = response.text("cursor");
        } while (response.at("hasMore").asBoolean());
    }
}
