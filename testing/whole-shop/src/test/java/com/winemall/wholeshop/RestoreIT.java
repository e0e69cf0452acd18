package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.ComponentStopper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// "Restore your own servers" in `docs/operations/backups.md`, step by step: databases are backed
/// up one after the other while customers order and pay, and then PostgreSQL, Kafka and Redis lose
/// their disks.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class RestoreIT {

    private static final int RATE = 10;
    private static final int ORDERS_BETWEEN_STEPS = 20;
    private static final Duration NOTIFICATIONS_LATER = Duration.ofMinutes(1);

    /// In the order of their backups.
    private static final List<String> DATABASES =
            List.of("notifications", "users", "coupons", "products", "orchestrator", "orders");

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final Operator operator = new Operator(MALL);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void sellAgain() {
        MALL.reopen();
        operator.cleanUp();
    }

    @Test
    void backups_of_different_moments_recovered_to_one_make_a_shop_whose_audit_holds()
            throws IOException, SQLException {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var wine = offers.wine("Restored", 1_000_000);
        var customers = MALL.customers().create(50);
        var customer = customers.getFirst();
        var coupon = offers.claim(offers.campaign("Restored", 1), customer);
        try (var backups = new PostgresBackups(directory);
                var orders = SteadyOrders.begin(MALL.client(), customers, wine, RATE)) {
            for (var database : DATABASES) {
                awaitMore(orders);
                backups.backUp(database);
            }
            awaitMore(orders);
            var placedBefore = Set.copyOf(orders.placed().keySet());
            var moment = now();
            var lostOrder = order(customer, wine, coupon);
            awaitMore(orders);
            orders.end();
            var later = moment.plus(NOTIFICATIONS_LATER);
            eventually().until(() -> now().isAfter(later));
            backups.endArchive();

            loseDisks();
            for (var database : DATABASES) {
                backups.restore(database);
            }
            theAuditFindsPaidOrdersWithoutStock();

            loseDisks();
            for (var database : DATABASES) {
                backups.restore(database, database.equals("notifications") ? later : moment);
            }
            for (var database : List.of("orders", "users", "notifications")) {
                MallDatabases.run(database, "select record_data_loss()::text");
            }
            MALL.reopen();
            awaitWorkInProgress(orders);
            operator.awaitFindings(lostOrder);
            operator.repairAll();
            nothingIsSoldUntilTheDataLossIsResolved(customer, wine);
            var restored = orders.statuses();
            assertThat(restored)
                    .containsKeys(placedBefore.toArray(String[]::new))
                    .containsEntry(lostOrder, "CANCELLED");
            assertThat(order(customer, wine, coupon)).isNotEqualTo(lostOrder);
            OUT.printf(
                    "%d of %d orders restored, the others cancelled%n",
                    restored.values().stream().filter(it -> !it.equals("CANCELLED")).count(),
                    orders.placed().size() + 1);
        }
    }

    /// The provider stays down, so that this shop moves no money.
    private static void theAuditFindsPaidOrdersWithoutStock() {
        var payments = MALL.component("payments");
        payments.stop();
        MALL.starter()
                .start(
                        MALL.components().all().stream()
                                .filter(component -> component != payments)
                                .toList());
        MALL.logIn();
        eventually()
                .untilAsserted(() ->
                        assertThat(MALL.brokenRules())
                                .anyMatch(check -> check.contains("is PREPARING, its saga at")));
    }

    private void nothingIsSoldUntilTheDataLossIsResolved(Customer customer, String wine) {
        var body = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        var rejection =
                MALL.client()
                        .post("/api/orders", customer.accessToken(), body, Map.of())
                        .expect(503);
        assertThat(rejection.body().get("code").asString()).isEqualTo("SELLING_STOPPED");
        operator.awaitDataLosses("order-service", "user-service", "notification-service");
        operator.resolveDataLosses();
    }

    /// Leaves an empty PostgreSQL running, and the services stopped.
    private static void loseDisks() throws IOException {
        ComponentStopper.stopServices(MALL.components());
        for (var server : List.of("postgres", "kafka", "redis")) {
            MALL.component(server).stop();
            var disk = MALL.home().data().resolve(server);
            Files.move(disk, Files.createTempDirectory(disk.getParent(), "lost").resolve(server));
        }
        MALL.starter().start(List.of(MALL.component("postgres")));
    }

    private static void awaitWorkInProgress(SteadyOrders orders) {
        eventually()
                .untilAsserted(() ->
                        assertThat(Set.copyOf(orders.statuses().values()))
                                .isSubsetOf("NOTPAYED", "PREPARING"));
    }

    /// Places an order with a coupon, and waits until it is accepted.
    ///
    /// @return its id
    private static String order(Customer customer, String wine, String coupon) {
        var lines = List.of(Map.of("productId", wine, "quantity", 1));
        var token = customer.accessToken();
        var body = Map.of("lines", lines, "promoCode", coupon);
        var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        var id =
                eventually()
                        .until(
                                () -> MALL.client().post("/api/orders", token, body, key),
                                response -> response.status() == 202)
                        .body()
                        .get("id")
                        .asString();
        eventually()
                .until(
                        () -> MALL.client().get("/api/orders/" + id, token).expect(200).body(),
                        order -> order.get("status").asString().equals("NOTPAYED"));
        return id;
    }

    private static void awaitMore(SteadyOrders orders) {
        int target = orders.placed().size() + ORDERS_BETWEEN_STEPS;
        eventually().until(() -> orders.placed().size() >= target);
    }

    private static OffsetDateTime now() throws SQLException {
        return PostgresBackups.query("select now()", OffsetDateTime.class);
    }
}
