package com.winemall.order.orders.core.billing;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.anOrderOf;
import static com.winemall.order.orders.core.StoredOrder.barolo;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.pricing.AmountFor;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The orders have a coupon for 30 % from 300,000 won, and free delivery from 100,000 won.
class LapsingTermsTest {

    private final StoredOrder it =
            anOrderOf(TO_ADDRESS, 99_000, 300_000L, almaviva(1, 30_000), barolo(1, 300_000));

    @Test
    void
            a_customer_who_cancels_the_dear_wine_pays_the_full_price_of_the_cheap_one_and_its_delivery() {
        assertThat(quote(it, BAROLO))
                .isEqualTo(new Quote(0, 33_000, new Repricing(0, 9_000, 3_000, null, 99_000L), 0));
        it.assertUnchanged();

        it.cancel(BY_CUSTOMER, BAROLO, 1);

        assertThat(it.event(OrderAdjusted.class))
                .extracting(
                        OrderAdjusted::total,
                        OrderAdjusted::repriced,
                        OrderAdjusted::promoCodeLapsed)
                .containsExactly(33_000L, 12_000L, true);
        assertThat(it.paying().payment.amount()).isEqualTo(33_000);
    }

    @Test
    void the_terms_stay_while_the_rest_reaches_the_minimums() {
        it.cancel(BY_CUSTOMER, ALMAVIVA, 1);

        assertThat(it.event(OrderAdjusted.class))
                .extracting(
                        OrderAdjusted::total,
                        OrderAdjusted::repriced,
                        OrderAdjusted::promoCodeLapsed)
                .containsExactly(210_000L, null, false);
    }

    @Test
    void the_terms_stay_if_the_shop_takes_the_dear_wine_out() {
        it.cancel(BY_STAFF, BAROLO, 1);
        assertThat(it.order.total()).isEqualTo(21_000);

        assertThat(it.then(locked -> locked.fulfilment().choose(TO_ADDRESS)).order.total())
                .isEqualTo(21_000);
    }

    @Test
    void what_the_shop_has_taken_out_counts_when_the_customer_cancels_later() {
        var larger =
                anOrderOf(TO_ADDRESS, 108_000, 300_000L, almaviva(2, 30_000), barolo(1, 300_000))
                        .paid();
        larger.refund(BAROLO, 1, false);

        larger.cancel(BY_CUSTOMER, ALMAVIVA, 1);

        assertThat(larger.order.total())
                .isEqualTo(21_000)
                .isEqualTo(larger.payment.refundableAmount());
    }

    @Test
    void a_return_is_refunded_less_what_the_rest_loses_and_that_comes_back_with_the_rest() {
        var dear = it.delivered().requestWithdrawal(BAROLO, 1);
        assertThat(quote(it, ALMAVIVA).refund()).isEqualTo(33_000);

        it.receive(dear, null, 0, true);
        assertThat(it.payment.refunded()).isEqualTo(198_000);

        it.receive(it.requestWithdrawal(ALMAVIVA, 1), null, 0, true);
        assertThat(it.payment.refundableAmount()).isZero();
    }

    @Test
    void an_amount_that_staff_have_refunded_stays_when_the_coupon_lapses() {
        var amount =
                new AdjustOrder(
                        List.of(),
                        5_000L,
                        "label",
                        null,
                        false,
                        new AmountFor.Wine(ALMAVIVA),
                        false,
                        null);
        it.paid().then(locked -> locked.adjustments().refund(amount));

        it.cancel(BY_CUSTOMER, BAROLO, 1);

        assertThat(it.order.total()).isEqualTo(28_000).isEqualTo(it.payment.refundableAmount());
    }

    @Test
    void no_customer_is_asked_for_a_second_payment() {
        var barely =
                anOrderOf(TO_ADDRESS, 93_000, 300_000L, almaviva(1, 20_000), barolo(1, 290_000))
                        .paid();
        assertThat(quote(barely, ALMAVIVA))
                .isEqualTo(
                        new Quote(0, 217_000, new Repricing(0, 14_000, 0, null, 93_000L), 73_000));
        assertThat(barely.cancel(BY_CUSTOMER, ALMAVIVA, 1))
                .isInstanceOf(AdjustOrder.Outcome.NotPossible.class);
        barely.assertUnchanged();

        barely.then(locked -> locked.shipping().ship(PARCEL));
        barely.receive(barely.requestWithdrawal(ALMAVIVA, 1), null, 0, true);

        barely.assertUnchanged();
        assertThat(barely.order.total()).isEqualTo(217_000);
    }

    private static Quote quote(StoredOrder order, ProductId wine) {
        return order.change(locked ->
                        locked.adjustments()
                                .quoteForCustomer(
                                        List.of(new OrderLine(wine, 1)),
                                        WithdrawalReason.CHANGED_MIND))
                .orElseThrow();
    }
}
