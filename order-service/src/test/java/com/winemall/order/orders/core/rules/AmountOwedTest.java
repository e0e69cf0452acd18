package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.anOrderOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.settings.sections.Vat;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Delivery costs 3,000 won and is free from 100,000 won. The prices include VAT of 10 %.
class AmountOwedTest {

    private static final List<OrderLine> ONE = List.of(new OrderLine(ALMAVIVA, 1));

    private final List<StoredOrder> box = new ArrayList<>();

    @Test
    void six_bottles_that_are_refunded_one_by_one_leave_neither_money_nor_vat() {
        var it = buy(6, 39_000).then(locked -> locked.shipping().ship(StoredOrder.PARCEL));
        List<Long> vat = new ArrayList<>(List.of(vatOwed(it)));

        for (int bottle = 0; bottle < 6; bottle++) {
            it.refund(ALMAVIVA, 1, false);
            vat.add(vatOwed(it));
        }

        assertThat(refundsOf(it)).hasSize(6).containsOnly(39_000L);
        assertThat(vat).containsExactly(21_273L, 17_727L, 14_182L, 10_636L, 7_091L, 3_545L, 0L);
    }

    @Test
    void the_confirmation_has_the_vat_that_was_paid_also_if_it_is_republished_after_a_refund() {
        var it = buy(6, 39_000).then(locked -> locked.shipping().ship(StoredOrder.PARCEL));
        var first = OrderEvents.paid(it.order, it.batch.settings).purchase();

        it.refund(ALMAVIVA, 1, false);
        var republished =
                (OrderPaid) new RepublishRules(it.order, it.batch).events().getFirst().event();

        assertThat(first.vat()).isEqualTo(new PurchaseVat(BigDecimal.TEN, 21_273));
        assertThat(republished.purchase().vat()).isEqualTo(first.vat());
    }

    @Test
    void an_order_that_ends_with_its_last_bottle_still_knows_that_six_were_bought() {
        var it = buy(6, 39_000);

        for (int bottle = 0; bottle < 6; bottle++) {
            it.refund(ALMAVIVA, 1, true);
        }

        assertThat(owed(it).amount()).isZero();
        assertThat(vatOwed(it)).isZero();
        assertThat(it.order.billing().basis().lineOf(ALMAVIVA))
                .extracting(BillingBasis.Line::bought, BillingBasis.Line::refunded)
                .containsExactly(6, 6);
    }

    @ParameterizedTest
    @CsvSource({
        "DAMAGED, 70000, , false",
        "FAULTY, 70000, , false",
        "WRONG_WINE, 70000, , false",
        "CHANGED_MIND, 10000, 60000, true"
    })
    void only_a_change_of_mind_costs_the_remaining_bottles_their_coupon(
            WithdrawalReason reason, long refund, Long withheld, boolean promoCodeLapses) {
        var it = threeBottlesWithThirtyPercentOff();
        it.then(locked -> locked.withdrawals().request(ALMAVIVA, 1, reason));

        it.receive(it.withdrawals.keySet().iterator().next(), null, 0, false);

        assertThat(it.event(OrderAdjusted.class).promoCodeLapsed()).isEqualTo(promoCodeLapses);
        assertThat(emailOf(it))
                .extracting(OrderRefunded::amount, OrderRefunded::repriced)
                .containsExactly(refund, withheld);
    }

    @Test
    void if_staff_type_the_full_price_nothing_is_withheld_and_the_coupon_stays_used() {
        var it = threeBottlesWithThirtyPercentOff();
        it.requestWithdrawal(ALMAVIVA, 1);

        it.then(locked ->
                locked.adjustments().refund(new AdjustOrder(ONE, 70_000L, "leaks", null, false)));

        assertThat(it.event(OrderAdjusted.class).promoCodeLapsed()).isFalse();
        assertThat(emailOf(it))
                .extracting(
                        OrderRefunded::amount, OrderRefunded::repriced, OrderRefunded::deduction)
                .containsExactly(70_000L, null, null);
    }

    @Test
    void a_cancelled_bottle_is_refunded_in_full_while_its_box_reaches_free_delivery() {
        var first = buy(2, 60_000);
        buy(1, 80_000);

        first.cancel(BY_CUSTOMER, ALMAVIVA, 1);

        assertThat(refundsOf(first)).containsExactly(60_000L);
    }

    @ParameterizedTest
    @CsvSource({
        "60000, 60000, 60000",
        "20000, 40000, 120000",
        "120000, 40000, 20000",
        "40000, 120000, 20000"
    })
    void three_orders_that_reach_free_delivery_together_pay_none(
            long first, long second, long third) {
        buy(1, first);
        buy(1, second);
        buy(1, third);

        assertThat(box)
                .map(it -> it.payment.refundableAmount())
                .containsExactly(first, second, third);
    }

    @Test
    void an_order_that_is_added_and_cancelled_again_buys_no_free_delivery() {
        var first = buy(1, 60_000);
        var added = buy(1, 60_000).cancelled().afterResponse(new RefundDue(57_000));
        assertThat(refundsOf(first)).containsExactly(3_000L);
        assertThat(refundsOf(added)).containsExactly(57_000L);

        first.cancelled().afterResponse(new RefundDue(60_000));

        assertThat(refundsOf(first)).containsExactly(3_000L, 60_000L);
        assertThat(refundsOf(added)).containsExactly(57_000L, 3_000L);
    }

    @Test
    void an_amount_for_a_corked_bottle_leaves_the_untouched_case_its_worth() {
        var cases = new PricedLine(ALMAVIVA, LocalizedText.of("Almaviva"), 120_000, 2, 6);
        var it = anOrderOf(TO_ADDRESS, 0, null, cases).delivered();
        var corked =
                new AdjustOrder(
                        List.of(),
                        20_000L,
                        "cork",
                        null,
                        false,
                        new AmountFor.Wine(ALMAVIVA),
                        false,
                        null);
        it.then(locked -> locked.adjustments().refund(corked));

        it.receive(it.requestWithdrawal(ALMAVIVA, 1), null, 0, true);
        it.receive(it.requestWithdrawal(ALMAVIVA, 1), null, 0, false);

        assertThat(refundsOf(it)).containsExactly(20_000L, 120_000L, 100_000L);
    }

    @Test
    void the_orders_of_a_box_are_paid_one_after_the_other() {
        buyWithParcelsOfSix(1);
        var second = order(5, 10_000, 0);
        var third = order(5, 10_000, 0);
        second.authorized();

        third.then(it -> assertThat(it.payment().start(StoredOrder.CARD)).isEmpty());
        second.committed().afterResponse(new PaymentProvider.Captured());

        assertThat(third.paid().payment.amount()).isEqualTo(80_000);
    }

    @Test
    void delivery_that_was_not_collected_is_neither_refunded_nor_withheld() {
        var first = buyWithParcelsOfSix(6);
        var second = buy(1, 10_000);
        var third = buy(5, 10_000);
        second.refund(ALMAVIVA, 1, true);

        third.refund(ALMAVIVA, 1, true);
        third.cancelled();

        assertThat(refundsOf(second)).containsExactly(40_000L);
        assertThat(refundsOf(third)).containsExactly(10_000L);
        assertThat(refundsOf(first)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 17", "17, 1"})
    void a_leaking_bottle_does_not_make_its_box_travel_free(int first, int added) {
        buyWithParcelsOfSix(first);
        buy(added, 10_000)
                .then(it -> it.box().pack())
                .then(it -> it.box().ship(StoredOrder.PARCEL));

        box.get(first == 1 ? 0 : 1).refund(ALMAVIVA, 1, false);

        assertThat(box).flatMap(AmountOwedTest::refundsOf).containsExactly(10_000L);
    }

    @Test
    void if_staff_cancel_the_first_order_the_shop_bears_only_its_parcel() {
        var first = buyWithParcelsOfSix(1);
        var added = order(17, 10_000, 0);

        first.refund(ALMAVIVA, 1, true);

        assertThat(refundsOf(first)).containsExactly(40_000L);
        assertThat(added.paid().payment.refundableAmount()).isEqualTo(230_000);
    }

    @Test
    void an_order_that_is_paid_after_its_box_has_left_pays_for_its_own_parcel() {
        var first = buy(1, 60_000);
        var late = order(1, 40_000, 0);

        first.then(it -> it.box().pack()).then(it -> it.box().ship(StoredOrder.PARCEL));
        late.paid();

        assertThat(box).map(it -> it.payment.refundableAmount()).containsExactly(63_000L, 43_000L);
    }

    @Test
    void the_goodwill_of_a_cancelled_order_does_not_pass_to_its_box() {
        var first = buy(1, 30_000);
        var added = buy(1, 30_000);
        added.then(it ->
                it.adjustments().refund(new AdjustOrder(List.of(), 5_000L, "late", null, false)));

        added.cancelled();

        assertThat(refundsOf(first)).isEmpty();
    }

    @Test
    void an_order_that_a_coupon_has_paid_is_not_refunded_in_full_with_its_delivery() {
        var first = order(1, 60_000, 60_000).paid();
        buy(1, 60_000);
        var submitted = first.refunds.values().iterator().next();

        first.then(it -> it.refunds().applyResponse(submitted, new Refunded()));

        assertThat(first.event(OrderRefunded.class))
                .extracting(OrderRefunded::amount, OrderRefunded::inFull)
                .containsExactly(3_000L, false);
    }

    @ParameterizedTest
    @CsvSource({"CHANGED_MIND, 57000", "DAMAGED, 60000"})
    void staff_state_whose_request_it_is_that_an_added_order_ends(
            WithdrawalReason reason, long refund) {
        buy(1, 60_000);
        var added = buy(1, 60_000);
        var request =
                new AdjustOrder(
                        ONE, null, "a call", null, true, new AmountFor.WholeOrder(), false, reason);

        added.then(it -> it.adjustments().refund(request))
                .afterResponse(new RefundDue(60_000 - refund));

        assertThat(refundsOf(added)).containsExactly(refund);
        assertThat(added.order.billing().keptForBox()).isEqualTo(60_000 - refund);
    }

    /// Begins a box in which every six bottles cost 30,000 won to deliver.
    private StoredOrder buyWithParcelsOfSix(int bottles) {
        var rate = new DeliveryRate(null, List.of(new DeliveryPrice(6, 30_000)), null);
        return order(bottles, 10_000, 0)
                .then(it -> it.order().setDeliveryRate(rate))
                .then(it -> it.fulfilment().choose(TO_ADDRESS))
                .paid();
    }

    private static StoredOrder threeBottlesWithThirtyPercentOff() {
        return anOrderOf(TO_ADDRESS, 90_000, 300_000L, almaviva(3, 100_000)).delivered();
    }

    /// Pays for an order, which joins the box of the test's first one.
    private StoredOrder buy(int bottles, long price) {
        return order(bottles, price, 0).paid();
    }

    private StoredOrder order(int bottles, long price, long discount) {
        var it =
                new StoredOrder(
                        Order.placed(
                                new OrderId(new UUID(7, box.size())),
                                CUSTOMER,
                                List.of(LineItem.ordered(ALMAVIVA, bottles, null)),
                                WhenOutOfStock.CANCEL,
                                Checkout.NONE,
                                TO_ADDRESS,
                                StoredOrder.TIMES,
                                StoredOrder.NOON));
        it.vat = new Vat(BigDecimal.TEN);
        it.priced(discount, null, almaviva(bottles, price));
        if (!box.isEmpty()) {
            var first = box.getFirst();
            it.beside(first)
                    .changeWith(
                            first,
                            locked ->
                                    locked.box()
                                            .addTo(locked.batch().get(first.order.id()).order()));
        }
        box.add(it);
        return it;
    }

    private static long vatOwed(StoredOrder alone) {
        return PurchaseVat.includedIn(owed(alone).amount(), alone.order.conditions().vatPercent());
    }

    private static AmountOwed owed(StoredOrder alone) {
        return AmountOwed.of(List.of(alone.order)).get(alone.order.id());
    }

    private static List<Long> refundsOf(StoredOrder order) {
        return order.refunds.values().stream().map(Refund::amount).toList();
    }

    private static OrderRefunded emailOf(StoredOrder order) {
        var submitted = order.batch.requestedRefunds().getFirst();
        return order.then(it -> it.refunds().applyResponse(submitted, new Refunded()))
                .event(OrderRefunded.class);
    }
}
