package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.OrderRequest;
import com.winemall.local.components.Components;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An outage never costs a customer the order (ADR 4). Three customers each hold a last bottle
/// while a component is down for longer than their payment window, and a newcomer wants all three.
@Tag("nightly")
class OutageIT {

    private static final Duration WINDOW = Duration.ofSeconds(30);
    private static final Duration OUTAGE = WINDOW.multipliedBy(2).plusSeconds(10);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(3);
    private static final Duration PATIENCE = OUTAGE.plus(MallExtension.TIMEOUT);

    /// The process that has the mailbox.
    private static final String MAIL = "simulators";

    private static final LedgerClient LEDGER =
            new LedgerClient(Ports.STANDARD.address(Port.PAYMENTS));

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final MallClient mall = MALL.client();

    @BeforeAll
    static void shorten_the_windows() {
        var settings =
                Settings.load(MALL.home())
                        .orElseThrow()
                        .withPaymentWindow(WINDOW)
                        .withUnattendedPaymentWindow(WINDOW);
        restartOrderService(new Components(MALL.home(), settings, false));
    }

    @AfterAll
    static void restore_the_windows() {
        restartOrderService(MALL.components());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "payments",
                "kafka",
                "postgres",
                "redis",
                "gateway",
                "product-service",
                "order-orchestrator",
                MAIL
            })
    void each_holder_who_keeps_trying_gets_the_order(String name) throws Exception {
        var shop = new ShopCalls(mall, MALL.customers().create(4));
        var component = MALL.component(name);
        long capturedBefore = LEDGER.totals().captured();
        var listed = shop.offers().wine("Listed", 1);
        var awaited = shop.offers().wine("Awaited", 0);
        var sale = shop.offers().release("Outage", shop.offers().wine("Released", 1), 1);
        var backorder = backorder(shop, awaited);
        var winner = shop.newCustomer();
        shop.await("/api/sales/" + sale, it -> it.get("status").asString().equals("OPEN"));
        shop.enter(sale, winner).expect(200, 201, 202);
        var win = new Holder(winner, shop.awaitAdmission(sale, winner));
        var buyer = shop.newCustomer();
        var purchase = new Holder(buyer, shop.order(buyer, listed, 1, Map.of()));
        var newcomer = shop.newCustomer();
        if (name.equals(MAIL)) {
            component.kill();
        }
        shop.post(
                        "/api/products/" + awaited + "/receipts",
                        Map.of("quantity", 1, "reference", name))
                .expect(200);
        shop.awaitStatus(backorder.order(), "NOTPAYED");
        if (!name.equals(MAIL)) {
            awaitAnEmail(backorder, "RESERVED_AFTER_WAIT");
            component.kill();
        }

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var payments =
                    List.of(
                            threads.submit(() -> keepPaying(win)),
                            threads.submit(() -> keepPaying(purchase)),
                            threads.submit(() -> {
                                if (name.equals(MAIL)) {
                                    awaitAnEmail(backorder, "RESERVED_AFTER_WAIT");
                                }
                                keepPaying(backorder);
                            }));
            await().during(OUTAGE)
                    .atMost(PATIENCE)
                    .pollInterval(BETWEEN_ATTEMPTS)
                    .until(() -> {
                        threads.execute(() -> tryToTake(newcomer, sale, listed, awaited));
                        return !component.isRunning();
                    });
            MALL.starter().start(List.of(component));
            await().atMost(PATIENCE)
                    .pollInterval(BETWEEN_ATTEMPTS)
                    .until(() -> {
                        tryToTake(newcomer, sale, listed, awaited);
                        return payments.stream().allMatch(Future::isDone);
                    });
            for (var payment : payments) {
                payment.get();
            }
        }

        for (var holder : List.of(win, purchase, backorder)) {
            eventually().untilAsserted(() -> assertThat(statusOf(holder)).isEqualTo("PREPARING"));
            awaitAnEmail(holder, "ORDER_PAID");
            assertThat(sentTo(holder)).doesNotContain("ORDER_CANCELED").endsWith("ORDER_PAID");
        }
        eventually()
                .untilAsserted(() ->
                        assertThat(statusesOf(newcomer)).isNotEmpty().containsOnly("STOCK_OUT"));
        eventually()
                .untilAsserted(() ->
                        assertThat(LEDGER.totals().captured() - capturedBefore)
                                .isEqualTo(3 * OfferClient.PRICE));
        MALL.assertAuditHolds();
    }

    private Holder backorder(ShopCalls shop, String wine) {
        var customer = shop.newCustomer();
        var request =
                Map.of("lines", OrderRequest.of(wine, 1).lines(), "whenOutOfStock", "BACKORDER");
        var placed = mall.post("/api/orders", customer.accessToken(), request).expect(202).body();
        var order = "/api/orders/" + placed.get("id").asString();
        return new Holder(customer, shop.awaitStatus(order, "BACKORDERED"));
    }

    /// Any response but an error of the shop is final.
    private void keepPaying(Holder holder) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(BETWEEN_ATTEMPTS)
                .ignoreException(UncheckedIOException.class)
                .until(
                        () -> mall.pay(holder.order(), holder.customer().accessToken(), "tok_ok"),
                        response -> response.status() < 500)
                .expect(200, 202);
    }

    private void tryToTake(Customer newcomer, String sale, String... wines) {
        var token = newcomer.accessToken();
        try {
            for (var wine : wines) {
                mall.post("/api/orders", token, OrderRequest.of(wine, 1));
            }
            mall.post("/api/sales/" + sale + "/entries", token, Map.of());
        } catch (UncheckedIOException _) {
            // The gateway is down, and the next attempt follows.
        }
    }

    private static void awaitAnEmail(Holder holder, String kind) {
        eventually(PATIENCE).untilAsserted(() -> assertThat(sentTo(holder)).contains(kind));
    }

    /// The kinds of the emails that were sent, oldest first.
    private static List<String> sentTo(Holder holder) {
        return MallDatabases.run(
                "notifications",
                "select kind from email where customer_id = '%s' and sent_at is not null order by sent_at",
                holder.customer().id());
    }

    private String statusOf(Holder holder) {
        return mall.get(holder.order(), MALL.admin()).expect(200).body().get("status").asString();
    }

    private static List<String> statusesOf(Customer customer) {
        return MallDatabases.run(
                "orders",
                "select status from customer_order where customer_id = '%s'",
                customer.id());
    }

    private static void restartOrderService(Components components) {
        MALL.starter().restart(components.instances("order-service"));
    }

    /// @param order the path of the customer's order
    private record Holder(Customer customer, String order) {}
}
