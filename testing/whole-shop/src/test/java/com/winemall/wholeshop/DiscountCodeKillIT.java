package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.OrderRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// 500 customers race for a discount code with 100 uses while coupon-service is killed (SIGKILL).
@Tag("nightly")
class DiscountCodeKillIT {

    private static final String CODE = "RACE100";
    private static final int CUSTOMERS = 500;
    private static final int USES = 100;
    private static final int EXPIRING = 20;
    private static final long DISCOUNT = 1_000;

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @AutoClose("shutdownNow")
    private final ExecutorService threads =
            Executors.newFixedThreadPool(64, Thread.ofVirtual().factory());

    private String wine;
    private String codeId;

    @BeforeEach
    void createWineAndCode() {
        wine = new OfferClient(MALL.client(), MALL.admin()).wine("Discounted", CUSTOMERS);
        var discount = Map.of("type", "AMOUNT", "value", DISCOUNT);
        var code =
                Map.of("code", CODE, "discount", discount, "usesMax", USES, "usesPerCustomer", 1);
        codeId =
                MALL.client()
                        .post("/api/discount-codes", MALL.admin(), code)
                        .expect(201)
                        .body()
                        .get("id")
                        .asString();
    }

    @Test
    void exactly_100_orders_have_the_code_and_expired_orders_release_their_use() {
        var customers = MALL.customers().create(CUSTOMERS);

        // The head start makes sure that some uses are committed before the kill.
        var early = order(customers.subList(0, USES / 2));
        eventually().pollInterval(Duration.ofMillis(50)).until(() -> !uses().isEmpty());
        var late = order(customers.subList(USES / 2, CUSTOMERS));
        late.getFirst().join();
        MALL.component("coupon-service").kill();
        MallExtension.OUT.println("coupon-service killed after " + uses().size() + " uses");
        MALL.reopen();
        early.forEach(CompletableFuture::join);
        late.forEach(CompletableFuture::join);
        awaitOutcomes(USES, CUSTOMERS - USES, 0);

        MALL.component("coupon-service").kill();
        expire(uses().subList(0, EXPIRING));
        MALL.reopen();
        awaitOutcomes(USES - EXPIRING, CUSTOMERS - USES, EXPIRING);

        order(MALL.customers().create(2 * EXPIRING)).forEach(CompletableFuture::join);
        awaitOutcomes(USES, CUSTOMERS - USES + EXPIRING, EXPIRING);
        assertThat(
                        MALL.client()
                                .get("/api/audit", MALL.admin())
                                .expect(200)
                                .body()
                                .findValuesAsString("ruleId"))
                .contains("DISCOUNT_CODE_WITHIN_LIMITS");
        MALL.assertAuditHolds();
    }

    private List<CompletableFuture<Void>> order(List<Customer> customers) {
        return customers.stream()
                .map(customer -> CompletableFuture.runAsync(() -> order(customer), threads))
                .toList();
    }

    private void order(Customer customer) {
        var order = new OrderRequest(List.of(new OrderRequest.Line(wine, 1)), CODE, null);
        MALL.client()
                .withRetries()
                .post("/api/orders", customer.accessToken(), order, Map.of("Idempotency-Key", CODE))
                .expect(202);
    }

    /// The mall's payment window is an hour, and its clock cannot be advanced.
    private static void expire(List<String> orders) {
        MallDatabases.run(
                "orders",
                "update customer_order set payment_due_at = now(), due_at = now() where id = any('{%s}')",
                String.join(",", orders));
    }

    /// Also waits until only the discounted orders have a use of the code and a bottle.
    private void awaitOutcomes(int discounted, int rejected, int expired) {
        eventually()
                .untilAsserted(() -> {
                    assertThat(orders("true")).hasSize(discounted + rejected + expired);
                    assertThat(orders("reason = 'PROMO_CODE_REJECTED'")).hasSize(rejected);
                    assertThat(orders("status = 'TIMEOUT'")).hasSize(expired);
                    assertThat(orders("status = 'NOTPAYED' and discount = " + DISCOUNT))
                            .hasSize(discounted)
                            .containsExactlyInAnyOrderElementsOf(uses());
                    assertThat(heldBottles()).isEqualTo(discounted);
                });
    }

    private int heldBottles() {
        return MALL.client()
                .get("/api/products/" + wine + "/stock", MALL.admin())
                .expect(200)
                .body()
                .get("held")
                .asInt();
    }

    private static List<String> orders(String condition) {
        return MallDatabases.run(
                "orders",
                "select id from customer_order where promo_code = '%s' and %s",
                CODE,
                condition);
    }

    /// Returns the IDs of the orders that coupon-service counts as uses.
    private List<String> uses() {
        return MallDatabases.run(
                "coupons",
                "select order_id from redemption where discount_code_id = '%s' and state = 'REDEEMED'",
                codeId);
    }
}
