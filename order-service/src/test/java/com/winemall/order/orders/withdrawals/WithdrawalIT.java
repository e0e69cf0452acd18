package com.winemall.order.orders.withdrawals;

import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.TOTAL;
import static com.winemall.order.Shop.refundOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Customers return wine after they received it.
@OrderServiceTest
class WithdrawalIT {

    private static final String RESTOCK = "{\"restock\":true}";

    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;

    WithdrawalIT(JdbcClient jdbc, InMemoryPaymentProvider provider, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.shop = new Shop(port);
    }

    @Test
    void a_returned_wine_is_refunded_with_its_share_of_the_discount() {
        var order = shop.delivered();

        var requested = request(order, BAROLO, 1);

        requested.expect(201);
        assertThat(requested.text("name")).isEqualTo("Barolo");
        assertThat(shop.get(order).number("total")).isEqualTo(TOTAL);
        var receipt = "/api/withdrawals/" + requested.text("id") + "/receipt";
        shop.customer.post(receipt, RESTOCK).expect(403);
        var cellar = shop.newStaff("CELLAR");
        assertThat(cellar.post(receipt, RESTOCK).text("status")).isEqualTo("REFUNDED");
        assertThat(cellar.post(receipt, RESTOCK).text("status")).isEqualTo("REFUNDED");
        assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(19_750);
        assertThat(shop.saga.await(order, OrderAdjusted.class).remaining().getLast().writtenOff())
                .isZero();

        // A bottle of the other wine was corked.
        var corked = refundOf(ALMAVIVA, 1, "\"restock\":false");
        assertThat(shop.admin.post(order, "refunds", corked).number("amount")).isEqualTo(29_625);
        await().untilAsserted(() ->
                assertThat(provider.booksOf(order).returned()).isEqualTo(19_750 + 29_625));
        assertThat(shop.get(order).number("total")).isEqualTo(29_625);
        settleStock(order);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_bottle_that_the_office_has_refunded_is_not_refunded_again_when_it_arrives() {
        var order = shop.delivered();
        var withdrawal = request(order, ALMAVIVA, 1).text("id");

        shop.admin.post(order, "refunds", refundOf(ALMAVIVA, 1, "\"restock\":false")).expect(201);
        settleStock(order);

        assertThat(awaited()).contains(withdrawal);
        assertThat(
                        shop.admin
                                .get("/api/orders/" + order + "/withdrawals")
                                .text("/withdrawals/0/refundedInAdvance"))
                .isEqualTo("true");
        shop.admin.post("/api/withdrawals/" + withdrawal + "/receipt", RESTOCK).expect(200);

        assertThat(awaited()).doesNotContain(withdrawal);
        var restocked = shop.saga.await(2, order, OrderAdjusted.class).getLast();
        shop.saga.settleStock(restocked);
        assertThat(restocked.remaining().getFirst()).isEqualTo(new AdjustedLine(ALMAVIVA, 1, 0));
        shop.awaitRefunds(order, "REFUNDED");
        assertThat(provider.booksOf(order).returned()).isEqualTo(29_625);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_return_is_received_in_part_and_less_a_deduction() {
        var order = shop.delivered();
        var quote = shop.customer.post(order, "quotes", Shop.linesOf(new OrderLine(ALMAVIVA, 2)));
        assertThat(quote.expect(200).number("refund")).isEqualTo(59_250);
        var receipt = "/api/withdrawals/" + request(order, ALMAVIVA, 2).text("id") + "/receipt";

        shop.admin
                .post(receipt, "{\"restock\":true,\"quantity\":1,\"amount\":27000}")
                .assertProblem(400, "INVALID_REQUEST");
        shop.admin
                .post(receipt, "{\"restock\":true,\"quantity\":1,\"deduction\":2625}")
                .expect(200);

        settleStock(order);
        assertThat(shop.saga.await(order, OrderRefunded.class))
                .extracting(OrderRefunded::amount, OrderRefunded::deduction)
                .containsExactly(27_000L, 2_625L);
        assertThat(shop.get(order, "/withdrawals").at("/withdrawals"))
                .extracting(it -> it.get("quantity") + " " + it.get("status").asString())
                .containsExactlyInAnyOrder("1 REFUNDED", "1 REQUESTED");
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void staff_are_rejected_a_replacement_for_which_there_are_too_few_bottles() {
        var order = shop.delivered();

        var response =
                shop.admin.post(order, "replacements", Shop.linesOf(new OrderLine(ALMAVIVA, 2)));

        response.assertProblem(409, "NO_STOCK_TO_REPLACE");
        assertThat(response.number("available")).isEqualTo(1);
        assertThat(shop.admin.get("/api/orders/" + order + "/replacements").values("id")).isEmpty();
    }

    @Test
    void a_leaking_bottle_is_refunded_in_full_and_the_others_keep_their_coupon() {
        var order = shop.placed();
        var three = List.of(new PricedLine(BAROLO, LocalizedText.of("Barolo"), 100_000, 3));
        shop.saga.send(
                new OrderCompleted(
                        order,
                        2,
                        shop.customer.id(),
                        three,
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
        var unwanted = shop.customer.post(order, "quotes", Shop.linesOf(new OrderLine(BAROLO, 1)));
        assertThat(unwanted.number("refund")).isEqualTo(10_000);

        var leaking =
                "{\"productId\":\"%s\",\"quantity\":1,\"reason\":\"DAMAGED\"}".formatted(BAROLO);
        var id = shop.customer.post(order, "withdrawals", leaking).expect(201).text("id");
        var received = shop.admin.post("/api/withdrawals/" + id + "/receipt", RESTOCK);
        settleStock(order);

        assertThat(received.text("reason")).isEqualTo("DAMAGED");
        assertThat(shop.saga.await(order, OrderRefunded.class))
                .extracting(OrderRefunded::amount, OrderRefunded::repriced)
                .containsExactly(70_000L, null);
        assertThat(shop.saga.await(order, OrderAdjusted.class).promoCodeLapsed()).isFalse();
        assertThat(shop.get(order).number("/bought/0/quantity")).isEqualTo(3);
        assertThat(shop.get(order).number("/bought/0/refunded")).isEqualTo(1);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_replacement_is_an_order_that_costs_nothing() {
        var order = shop.delivered();
        var barolo = Shop.linesOf(new OrderLine(BAROLO, 1));
        shop.customer.post(order, "replacements", barolo).expect(403);

        var replacement = shop.admin.post(order, "replacements", barolo).expect(202).orderId();

        assertThat(shop.get(replacement).text("replaces")).isEqualTo(order.toString());
        assertThat(shop.admin.get("/api/orders/" + order + "/replacements").values("id"))
                .containsExactly(replacement.toString());
        shop.admin.post(order, "replacements", barolo).assertProblem(409, "NOT_REPLACEABLE");
        shop.saga.send(
                Saga.completed(
                        replacement,
                        List.of(new PricedLine(BAROLO, LocalizedText.of("Barolo"), 20_000, 1)),
                        20_000,
                        0,
                        Shop.WINDOW));
        shop.saga.await(replacement, PaymentAuthorized.class);
        shop.saga.commitStock(replacement);
        shop.customer.awaitStatus(replacement, "PREPARING");
        assertThat(shop.get(replacement).number("total")).isZero();
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void the_delivery_cost_is_refunded_with_the_last_bottles() {
        var order = shop.deliver(shop.pay(shop.accept(shop.placed(), Shop.DISCOUNT, 3_000)));

        assertThat(receiveWithdrawal(order, BAROLO, 1)).isEqualTo("REFUNDED");
        await().untilAsserted(
                        () -> assertThat(provider.booksOf(order).returned()).isEqualTo(19_750));
        assertThat(shop.get(order).number("total")).isEqualTo(62_250);
        assertThat(receiveWithdrawal(order, ALMAVIVA, 2)).isEqualTo("REFUNDED");

        await().untilAsserted(
                        () -> assertThat(provider.booksOf(order).returned()).isEqualTo(82_000));
        assertThat(shop.get(order).number("deliveryCost")).isZero();
        assertThat(shop.get(order).number("total")).isZero();
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void customers_can_return_what_they_have_for_seven_days() {
        var unpaid = shop.placed();
        var order = shop.delivered();
        var late = shop.delivered();

        assertThat(request(unpaid, BAROLO, 1).code()).isEqualTo("NOT_WITHDRAWABLE");
        assertThat(request(order, ALMAVIVA, 3).code()).isEqualTo("NOT_WITHDRAWABLE");
        request(order, ALMAVIVA, 2).expect(201);
        assertThat(request(order, ALMAVIVA, 1).code()).isEqualTo("NOT_WITHDRAWABLE");
        TestClock.RUNNING.advance(Duration.ofDays(7));
        request(order, BAROLO, 1).expect(201);
        assertThat(shop.get(order, "/withdrawals").at("/withdrawals")).hasSize(2);
        assertThat(shop.get(order, "/withdrawals").text("until")).endsWith("T15:00:00Z");
        // Weekends, public holidays and the shop's holidays in other tests extend the period.
        var until = shop.get(late, "/withdrawals").time("until");
        TestClock.RUNNING.advanceTo(until);
        assertThat(request(late, BAROLO, 1).expect(201).text("late")).isEqualTo("true");
        assertThat(shop.get(late, "/withdrawals").time("lateRequestsUntil"))
                .isEqualTo(until.plus(Duration.ofDays(14)));
    }

    @Test
    void a_withdrawal_holds_a_packed_order_until_staff_decide() {
        var order = shop.paid();
        shop.admin.post(order, "packing");

        var id = request(order, BAROLO, 1).expect(201).text("id");

        assertThat(shop.get(order).text("hold")).isEqualTo("WITHDRAWAL");
        shop.admin.post(order, "shipment", Shop.PARCEL).assertProblem(409, "ORDER_ON_HOLD");
        shop.admin
                .post("/api/withdrawals/" + id + "/rejection", "{\"message\":\"As agreed\"}")
                .expect(200);
        shop.admin.post(order, "shipment", Shop.PARCEL).expect(200);
        shop.admin
                .post(order, "delivery?deliveredOn=2999-01-01")
                .assertProblem(400, "INVALID_REQUEST");
    }

    @Test
    void wine_is_returned_before_staff_record_its_delivery_and_is_then_not_in_transit() {
        var order = shop.paid();
        shop.admin.post(order, "shipment", Shop.PARCEL);
        var list = "/api/orders?scope=all&status=SHIPPING&q=" + order + "&refunded=";
        assertThat(shop.get(order, "/withdrawals").has("until")).isFalse();

        assertThat(receiveWithdrawal(order, BAROLO, 1)).isEqualTo("REFUNDED");
        assertThat(shop.get(order).has("refunded")).isFalse();
        assertThat(shop.admin.get(list + false).at("/content")).hasSize(1);
        assertThat(receiveWithdrawal(order, ALMAVIVA, 2)).isEqualTo("REFUNDED");

        assertThat(shop.get(order).text("refunded")).isEqualTo("true");
        assertThat(shop.admin.get(list + false).at("/content")).isEmpty();
        assertThat(shop.admin.get(list + true).at("/content")).hasSize(1);
        await().untilAsserted(
                        () -> assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL));
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void other_customers_orders_are_none_of_ones_business() {
        var order = shop.delivered();
        var stranger = shop.newCustomer();

        var rejected = stranger.post(order, "withdrawals", body(BAROLO, 1));

        rejected.expect(404);
    }

    @Test
    void the_list_separates_withdrawals_of_orders_that_have_not_left_the_shop() {
        var inShop = request(shop.paid(), BAROLO, 1).text("id");
        var returned = request(shop.delivered(), BAROLO, 1).text("id");

        assertThat(awaited()).contains(inShop, returned);
        assertThat(awaited("&dispatched=true")).contains(returned).doesNotContain(inShop);
        assertThat(awaited("&dispatched=false")).contains(inShop).doesNotContain(returned);
    }

    private List<String> awaited() {
        return awaited("");
    }

    private List<String> awaited(String filter) {
        return shop.admin
                .get("/api/withdrawals?awaited=true&size=100" + filter)
                .at("/content")
                .valueStream()
                .map(it -> it.get("id").asString())
                .toList();
    }

    private TestResponse request(OrderId order, ProductId wine, int quantity) {
        return shop.customer.post(order, "withdrawals", body(wine, quantity));
    }

    private String receiveWithdrawal(OrderId order, ProductId wine, int quantity) {
        var receipt = "/api/withdrawals/" + request(order, wine, quantity).text("id") + "/receipt";
        var status = shop.admin.post(receipt, RESTOCK).text("status");
        settleStock(order);
        return status;
    }

    /// Replies to the last adjustment. The audit of a later test would find one that is left open.
    private void settleStock(OrderId order) {
        long total = shop.get(order).number("total");
        shop.saga.settleStock(
                shop.saga.await(
                        OrderAdjusted.class,
                        it -> it.orderId().equals(order) && it.total() == total));
    }

    private static String body(ProductId wine, int quantity) {
        return "{\"productId\":\"%s\",\"quantity\":%d}".formatted(wine, quantity);
    }
}
