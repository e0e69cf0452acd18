package com.winemall.notification;

import static com.winemall.notification.ExternalServices.SES;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import com.winemall.test.AddedColumns;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;

/// Messages are handled, emails are sent and requests served while a newer version's migration adds
/// columns.
@NotificationTest
// The next test gets a database that this one has not changed.
@DirtiesContext
@Tag("nightly")
class AddedColumnsIT {

    private static final AccountState CONFIRMED = new AccountState(List.of(), false, false, null);

    private final DataSource database;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final Map<String, PollListener<?>> listeners;
    private final RestTestClient http;

    AddedColumnsIT(
            DataSource database,
            JdbcClient jdbc,
            TransactionOperations transaction,
            List<PollListener<?>> listeners,
            @LocalServerPort int port) {
        this.database = database;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.listeners =
                listeners.stream()
                        .collect(Collectors.toMap(PollListener::name, Function.identity()));
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @Test
    void nothing_fails_while_columns_are_added() {
        AddedColumns.assertHarmless(database, this::runLostSaleAndRestock);
    }

    private void runLostSaleAndRestock() {
        var customer = new CustomerId(newId());
        var order = new OrderId(newId());
        var product = new ProductId(newId());
        var address = customer + "@example.com";
        var now = TestClock.now();
        receive(
                "customer",
                new CustomerRegistered(customer, 1, address, "Jane", "en", now, CONFIRMED));
        receive(
                "email",
                new OrderCanceled(
                        order,
                        3,
                        customer,
                        CancelReason.STOCK_OUT,
                        List.of(new Shortage(product, LocalizedText.of("Barolo"), 3, 1)),
                        null,
                        null,
                        now));
        receive("orders", new OrderDelivered(order, 9, customer, now));
        call(customer, HttpMethod.PUT, "/api/products/" + product + "/restock-subscription", 204);
        receive(
                "restock",
                new StockReplenished(
                        product, 2, LocalizedText.of("Barolo"), 6, now.plusSeconds(1)));

        await().until(() -> SES.emailsTo(address).size() == 2);
        call(
                customer,
                HttpMethod.DELETE,
                "/api/products/" + product + "/restock-subscription",
                204);
        call(customer, HttpMethod.GET, "/api/notifications?orderId=" + order, 200);
        call(customer, HttpMethod.GET, "/api/notifications/suppressions", 200);
        call(
                customer,
                HttpMethod.POST,
                "/api/notifications/suppressions/" + suppress(address) + "/lift",
                200);
        call(customer, HttpMethod.GET, "/audit/checks", 200);
    }

    @SuppressWarnings("unchecked")
    private <M extends Message> void receive(String consumer, M message) {
        var listener = (PollListener<M>) listeners.get(consumer);
        var received = new Received<>(newId().toString(), message, TestClock.now(), null);
        transaction.executeWithoutResult(_ -> listener.onPoll(List.of(received)));
    }

    private void call(CustomerId administrator, HttpMethod method, String path, int status) {
        http.method(method)
                .uri(path)
                .header("Authorization", "Bearer " + TestTokens.admin(administrator))
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"reason\":\"a test\"}")
                .exchange()
                .expectStatus()
                .isEqualTo(status);
    }

    private UUID suppress(String address) {
        var id = newId();
        jdbc.sql(
                        """
                        insert into email_suppression (id, address, cause, detail, since)
                        values (:id, :address, 'BOUNCE', 'bounced', now())
                        """)
                .param("id", id)
                .param("address", address)
                .update();
        return id;
    }

    private static UUID newId() {
        return UuidCreator.getTimeOrderedEpoch();
    }
}
