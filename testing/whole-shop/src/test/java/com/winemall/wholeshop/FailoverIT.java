package com.winemall.wholeshop;

import static com.winemall.local.client.OfferClient.PRICE;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// "Database data loss" of the runbook: databases lose their last commits, while Kafka, Redis and
/// the payment provider keep everything. After the repairs, the audit holds, the provider has
/// exactly the money of the orders that go on, and the customers have their emails.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class FailoverIT {

    private static final String CANCELLED_EMAIL = ".*(has been cancelled|취소되었습니다).*";
    private static final String REFUNDED_EMAIL = ".*(refund has been issued|환불이 완료).*";
    private static final String PAID_EMAIL = ".*(payment received|결제가 완료).*";

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final Operator operator = new Operator(MALL);
    private final MallClient provider = new MallClient(Ports.STANDARD.address(Port.PAYMENTS));
    private OfferClient offers;
    private List<Customer> customers;
    private int usedCustomers;

    @BeforeEach
    void open() {
        // After PostgreSQL has restarted, a service can still reject a call with a dead connection.
        offers = new OfferClient(MALL.client().withRetries(), MALL.admin());
        customers = MALL.customers().create(10);
    }

    @AfterEach
    void sellAgain() {
        MallDatabases.run(
                "orchestrator",
                "update shop_audit set leased_until = now() where lease is null and leased_until > now()");
        operator.cleanUp();
    }

    @Test
    void products_loses_sales_and_the_same_bottles_are_sold_again() throws SQLException {
        var rare = offers.wine("Rare", 2);
        var plenty = offers.wine("Plenty", 5);
        var replica = replicaOf(List.of("products"));
        var first = buy(rare, 2);
        var other = buy(plenty, 1);

        replica.takeOver();

        operator.awaitDataLosses("product-service");
        // The operator lets the shop sell again too early.
        operator.resolveDataLosses();
        var later = buy(rare, 2);
        operator.awaitFindings(first.id, other.id);
        assertHeld(first);
        operator.repairAll();

        assertThat(operator.repairsOf(first.id)).contains("REFUND_LATER_BUYER");
        assertThat(operator.repairsOf(other.id)).contains("KEEP_ORDER");
        assertKept(first, 2 * PRICE);
        assertKept(other, PRICE);
        assertEnded(later, CANCELLED_EMAIL, REFUNDED_EMAIL);
        assertOnHand(rare, 0);
        assertOnHand(plenty, 4);
        ship(first).expect(200);
    }

    @Test
    void orders_loses_orders_and_a_payment() throws SQLException {
        var wine = offers.wine("Lost orders", 10);
        var paidLater = order(nextCustomer(), wine, 1, null);
        var replica = replicaOf(List.of("orders"));
        pay(paidLater);
        var unpaid = order(nextCustomer(), wine, 2, null);
        var paid = buy(wine, 3);

        replica.takeOver();

        operator.awaitDataLosses("order-service");
        assertThat(
                        request(nextCustomer(), "/api/orders", orderOf(wine, 1, null))
                                .body()
                                .get("code")
                                .asString())
                .isEqualTo("SELLING_STOPPED");
        operator.awaitFindings(paidLater.id, unpaid.id, paid.id);
        operator.repairAll();

        assertKept(paidLater, PRICE);
        assertEnded(unpaid, CANCELLED_EMAIL);
        assertEnded(paid, CANCELLED_EMAIL, REFUNDED_EMAIL);
        assertThat(operator.get("/api/sagas/" + unpaid.id).get("state").asString())
                .isEqualTo("ORDER_CANCELED");
        assertOnHand(wine, 9);
        assertNoDeadLetters(paidLater, unpaid, paid);
    }

    @Test
    void the_whole_server_loses_payments_refunds_and_admissions(@TempDir Path files)
            throws SQLException, IOException {
        var wine = offers.wine("Lost server", 20);
        var release = offers.release("Lost server", offers.wine("Released", 5), 5);
        var campaign = offers.campaign("Lost server", 5);
        var cancelled = buy(wine, 1);
        var refundedTwice = buy(wine, 2);
        var refundedOnce = buy(wine, 1);
        var oneBottle =
                Map.of(
                        "lines",
                        List.of(Map.of("productId", wine, "quantity", 1)),
                        "reason",
                        "corked",
                        "restock",
                        true);
        assertThat(enter(nextCustomer(), release).get("number").asInt()).isOne();
        // An audit right after the failover would hold the order before staff repeat its refund.
        MallDatabases.run(
                "orchestrator",
                "update shop_audit set lease = null, leased_until = now() + interval '15 minutes'");
        var replica = replicaOf(MallDatabases.ALL);
        request(cancelled.customer, cancelled.path("/cancellation"), Map.of()).expect(200, 202);
        operator.post(refundedTwice.path("/refunds"), oneBottle);
        operator.post(
                refundedOnce.path("/refunds"),
                Map.of("amount", 1_000, "reason", "late", "restock", false));
        var paid = buy(wine, 1);
        var unpaid = order(nextCustomer(), wine, 1, null);
        var winner = nextCustomer();
        var admission = enter(winner, release);
        var won = new Placed(admission.get("orderId").asString(), winner);
        var claimant = nextCustomer();
        offers.claim(campaign, claimant);
        eventually()
                .until(() ->
                        moneyOf(cancelled) == 0
                                && moneyOf(refundedTwice) == PRICE
                                && moneyOf(refundedOnce) == PRICE - 1_000
                                && statusOf(won).equals("NOTPAYED"));

        replica.takeOver();

        awaitLogoutAndLogIn();
        operator.awaitDataLosses(
                "user-service",
                "product-service",
                "order-service",
                "coupon-service",
                "order-orchestrator",
                "notification-service");
        var repeated =
                operator.post(refundedTwice.path("/refunds"), oneBottle).get("id").asString();
        eventually()
                .until(() ->
                        operator.get(refundedTwice.path("/refunds"))
                                .at("/0/state")
                                .asString()
                                .equals("FAILED"));
        operator.post(
                "/api/payments/refunds/" + repeated + "/settlement",
                Map.of("settlement", "It was paid to your card."));
        operator.awaitFindings(
                cancelled.id, refundedOnce.id, paid.id, unpaid.id, release, campaign);
        assertHeld(cancelled);
        operator.repairAll();
        operator.resolveDataLosses();

        assertEnded(cancelled, CANCELLED_EMAIL);
        assertKept(refundedTwice, PRICE);
        assertKept(refundedOnce, PRICE - 1_000);
        assertEnded(paid, CANCELLED_EMAIL, REFUNDED_EMAIL);
        assertEnded(unpaid, CANCELLED_EMAIL);
        assertEnded(won, CANCELLED_EMAIL);
        assertOnHand(wine, 18);
        assertThat(MALL.client().get("/api/coupons", claimant.accessToken()).body().get("content"))
                .hasSize(1);
        assertThat(enter(nextCustomer(), release).get("number").asInt()).isEqualTo(3);
        assertThat(verify(release, admission.get("receipt").asString(), files))
                .contains("3 admitted; the receipt is number 2");
    }

    @Test
    void each_database_is_restored_to_a_different_point_in_time() throws SQLException {
        var wine = offers.wine("Moments", 20);
        var released = offers.wine("Released", 5);
        var customer = nextCustomer();
        var coupon = offers.claim(offers.campaign("Moments", 1), customer);
        var coupons = replicaOf(List.of("coupons"));
        var withoutCoupon = pay(order(customer, wine, 1, coupon));
        var withOldSaga = order(nextCustomer(), wine, 1, null);
        var cancelled = order(nextCustomer(), wine, 1, null);
        var sagas = replicaOf(List.of("orchestrator"));
        pay(withOldSaga);
        var withoutSaga = buy(wine, 1);
        pay(cancelled);
        var products = replicaOf(List.of("products"));
        var withoutStock = buy(wine, 1);
        request(cancelled.customer, cancelled.path("/cancellation"), Map.of()).expect(200, 202);
        assertEnded(cancelled, CANCELLED_EMAIL, REFUNDED_EMAIL);
        var release = offers.release("Moments", released, 5);
        soon().until(() ->
                operator.get("/api/sales/" + release).get("status").asString().equals("OPEN"));
        var orders = replicaOf(List.of("orders"));
        var lost = buy(wine, 1);

        for (var replica : List.of(orders, products, sagas, coupons)) {
            replica.takeOver();
        }

        operator.awaitDataLosses(
                "order-service", "product-service", "order-orchestrator", "coupon-service");
        operator.awaitFindings(
                withoutCoupon.id,
                withOldSaga.id,
                withoutSaga.id,
                withoutStock.id,
                cancelled.id,
                lost.id,
                release);
        operator.repairAll();

        assertKept(withoutCoupon, PRICE - 1_000);
        for (var order : List.of(withOldSaga, withoutSaga, withoutStock)) {
            assertKept(order, PRICE);
            assertThat(
                            MALL.client()
                                    .get(order.path("/timeline"), order.customer.accessToken())
                                    .expect(200)
                                    .body())
                    .isNotEmpty();
        }
        assertEnded(cancelled, CANCELLED_EMAIL, REFUNDED_EMAIL);
        assertEnded(lost, CANCELLED_EMAIL, REFUNDED_EMAIL);
        assertOnHand(wine, 16);
        assertThat(operator.repairsOf(release)).contains("RETRY_ALLOTMENT");
        assertNoDeadLetters(withOldSaga, withoutSaga, withoutStock, cancelled, lost);
    }

    /// Only the payment provider still knows of the refund.
    @Test
    @Tag("replicated")
    void a_promoted_standby_lacks_a_cancellation_and_its_order_never_leaves() throws IOException {
        try (var standby = new Standby(MALL)) {
            awaitConnections();
            var wine = offers.wine("Standby", 5);
            var cancelled = buy(wine, 1);
            var other = buy(wine, 1);
            standby.fallBehind();
            cancel(cancelled);

            standby.takeOver();

            awaitLogoutAndLogIn();
            assertStaysUntilTheAuditHoldsIt(cancelled, other);
            operator.repairAll();
            assertEnded(cancelled, CANCELLED_EMAIL);
            assertOnHand(wine, 4);
        }
    }

    @Test
    void orders_loses_a_cancellation_and_a_change_of_the_settings() throws SQLException {
        var wine = offers.wine("Lost cancellation", 5);
        var cancelled = buy(wine, 1);
        var other = buy(wine, 1);
        var vat = operator.get("/api/settings").at("/settings/vat");
        var replica = replicaOf(List.of("orders"));
        long lostVersion = setVat(17);
        cancel(cancelled);

        replica.takeOver();

        assertStaysUntilTheAuditHoldsIt(cancelled, other);
        var settings = operator.get("/api/settings").get("settings");
        assertThat(settings.path("vat")).isEqualTo(vat);
        assertThat(settings.get("version").asLong()).isGreaterThan(lostVersion);
        soon().untilAsserted(() ->
                assertThat(MallDatabases.run("products", "select version from shop_settings"))
                        .containsExactly(settings.get("version").toString()));
        operator.repairAll();
        assertEnded(cancelled, CANCELLED_EMAIL);
        assertOnHand(wine, 4);
    }

    // What customers and staff do.

    private Customer nextCustomer() {
        return customers.get(usedCustomers++);
    }

    /// Returns when the services have new connections.
    private Replica replicaOf(List<String> databases) throws SQLException {
        var replica = Replica.of(databases);
        awaitConnections();
        return replica;
    }

    private static void awaitConnections() {
        eventually()
                .until(() ->
                        MALL.brokenRules().stream().noneMatch(it -> it.contains("no response")));
    }

    /// A data loss of user-service ends all sessions.
    private static void awaitLogoutAndLogIn() {
        soon().atMost(MallExtension.TIMEOUT)
                .until(() -> MALL.client().get("/api/users/me", MALL.admin()).status() == 401);
        MALL.logIn();
    }

    private void cancel(Placed order) {
        request(order.customer, order.path("/cancellation"), Map.of()).expect(200, 202);
        assertEnded(order, CANCELLED_EMAIL, REFUNDED_EMAIL);
    }

    /// @return the new version of the settings
    private long setVat(int percent) {
        var edit =
                Map.of(
                        "basedOn",
                        operator.get("/api/settings").at("/settings/version").asLong(),
                        "value",
                        Map.of("percent", percent));
        return MALL.client()
                .put("/api/settings/vat", MALL.admin(), edit)
                .expect(200)
                .body()
                .at("/settings/version")
                .asLong();
    }

    private Placed buy(String wine, int quantity) {
        return pay(order(nextCustomer(), wine, quantity, null));
    }

    private Placed order(Customer customer, String wine, int quantity, @Nullable String coupon) {
        var id =
                request(customer, "/api/orders", orderOf(wine, quantity, coupon), 202)
                        .get("id")
                        .asString();
        return awaitStatus(new Placed(id, customer), "NOTPAYED");
    }

    private static Map<String, Object> orderOf(String wine, int quantity, @Nullable String coupon) {
        Map<String, Object> order =
                new HashMap<>(
                        Map.of("lines", List.of(Map.of("productId", wine, "quantity", quantity))));
        if (coupon != null) {
            order.put("promoCode", coupon);
        }
        return order;
    }

    private Placed pay(Placed order) {
        request(
                order.customer,
                order.path("/payment"),
                Map.of("method", "CARD", "token", "tok_ok"),
                200,
                202);
        awaitStatus(order, "PREPARING");
        assertEmailed(order, PAID_EMAIL);
        return order;
    }

    private JsonNode enter(Customer customer, String release) {
        return request(customer, "/api/sales/" + release + "/entries", Map.of(), 201);
    }

    private MallResponse ship(Placed order) {
        return MALL.client()
                .post(
                        order.path("/shipment"),
                        MALL.admin(),
                        Map.of(
                                "carrier",
                                "Vine Post",
                                "trackingNumber",
                                Long.toString(System.nanoTime())));
    }

    private MallResponse request(Customer customer, String path, Object body) {
        return MALL.client().post(path, customer.accessToken(), body);
    }

    /// Retries the request while the shop has no connections, or has not opened again.
    private JsonNode request(Customer customer, String path, Object body, int... statuses) {
        var headers = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        return soon().until(
                        () ->
                                MALL.client()
                                        .post(path, customer.accessToken(), body, headers)
                                        .expect(statuses)
                                        .body(),
                        _ -> true);
    }

    // What has to be true.

    /// The cellar tries all the time to ship the refunded order, and no operator requests an audit.
    private void assertStaysUntilTheAuditHoldsIt(Placed refunded, Placed other) {
        var first = soon().until(() -> ship(other), it -> it.status() < 500);
        assertThat(first.expect(409).body().get("code").asString()).isEqualTo("SHIPPING_STOPPED");
        soon().atMost(MallExtension.TIMEOUT)
                .until(() -> {
                    assertThat(ship(refunded).status()).isNotEqualTo(200);
                    return ship(other).status() == 200;
                });
        assertHeld(refunded);
        assertThat(operator.get("/api/audit/findings").findValuesAsString("subject"))
                .contains(refunded.id);
    }

    private void assertHeld(Placed order) {
        assertThat(ship(order).expect(409).body().get("hold").asString()).isEqualTo("IN_DOUBT");
        var refund = Map.of("amount", 1_000, "reason", "in doubt", "restock", false);
        MALL.client().post(order.path("/refunds"), MALL.admin(), refund).expect(409);
    }

    private void assertKept(Placed order, long paid) {
        var found = operator.get(order.path(""));
        assertThat(found.get("status").asString()).isEqualTo("PREPARING");
        assertThat(found.has("hold")).as("a hold in %s", found).isFalse();
        assertThat(found.get("total").asLong()).isEqualTo(paid);
        assertThat(moneyOf(order)).isEqualTo(paid);
        assertEmailed(order, PAID_EMAIL);
    }

    private void assertEnded(Placed order, String... emails) {
        awaitStatus(order, "CANCELLED");
        soon().untilAsserted(() -> assertThat(moneyOf(order)).isZero());
        for (var email : emails) {
            assertEmailed(order, email);
        }
    }

    private static void assertEmailed(Placed order, String subject) {
        var mailbox = new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
        soon().untilAsserted(() ->
                assertThat(mailbox.to(order.customer.email()))
                        .anyMatch(it -> it.subject().matches(subject)));
    }

    private void assertOnHand(String wine, int bottles) {
        var stock = operator.get("/api/products/" + wine + "/stock");
        assertThat(stock.get("onHand").asInt()).isEqualTo(bottles);
        assertThat(stock.get("available").asInt()).isEqualTo(bottles);
    }

    private void assertNoDeadLetters(Placed... orders) {
        for (var order : orders) {
            assertThat(operator.get("/api/dead-letters?q=" + order.id).get("content")).isEmpty();
        }
    }

    /// Returns what the provider has reserved for the order, or has taken and not refunded.
    private long moneyOf(Placed order) {
        var intent = provider.get("/payment-intents/" + order.id, null).expect(200, 404).body();
        return List.of("AUTHORIZED", "CAPTURED").contains(intent.path("status").asString(""))
                ? intent.get("amount").asLong() - intent.path("refunded").asLong(0)
                : 0;
    }

    private String statusOf(Placed order) {
        return MALL.client()
                .get(order.path(""), order.customer.accessToken())
                .expect(200)
                .body()
                .get("status")
                .asString();
    }

    private Placed awaitStatus(Placed order, String status) {
        soon().untilAsserted(() -> assertThat(statusOf(order)).isEqualTo(status));
        return order;
    }

    /// Closes the release, and checks a receipt against its log with the verifier for customers.
    private String verify(String release, String receipt, Path files) throws IOException {
        operator.post("/api/sales/" + release + "/close", Map.of());
        soon().untilAsserted(() ->
                MALL.client().get("/api/sales/" + release + "/admissions", null).expect(200));
        var log =
                download(
                        "/api/sales/" + release + "/admissions",
                        files.resolve("admissions.ndjson"));
        var keys = download("/api/sales/receipt-keys", files.resolve("keys.json"));
        return new InstalledProgram(Path.of(System.getProperty("java.home"), "bin", "java"))
                .run("../../docs/reference/VerifyAdmissions.java", release, log, receipt, keys);
    }

    private static String download(String path, Path file) throws IOException {
        try (var content = URI.create("http://127.0.0.1:8080" + path).toURL().openStream()) {
            Files.copy(content, file);
        }
        return file.toString();
    }

    private static ConditionFactory soon() {
        return eventually(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }

    private record Placed(String id, Customer customer) {

        String path(String rest) {
            return "/api/orders/" + id + rest;
        }
    }
}
