package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOfASale;
import static com.winemall.order.orders.core.StoredOrder.completed;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdjustmentRulesTest {

    private static final OrderLine ONE_ALMAVIVA = new OrderLine(ALMAVIVA, 1);
    private static final OrderLine BOTH_ALMAVIVAS = new OrderLine(ALMAVIVA, 2);
    private static final OrderLine THE_BAROLO = new OrderLine(BAROLO, 1);
    private static final SaleId OFFER = new SaleId(new UUID(5, 1));
    private static final SaleId SECOND_ITEM = new SaleId(new UUID(5, 2));

    @Test
    void a_line_cancelled_before_the_payment_lowers_what_the_next_card_pays() {
        var it = anOrder().paying().afterResponse(new Declined("no"));

        assertThat(cancel(it, THE_BAROLO)).isInstanceOf(Outcome.Adjusted.class);

        assertThat(it.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(ALMAVIVA, 2, 0), new AdjustedLine(BAROLO, 0, 0));
        assertThat(it.order.bill().remainingLines()).hasSize(1);
        assertThat(it.refunds).isEmpty();
        assertThat(cancel(it, THE_BAROLO)).isInstanceOf(Outcome.Settled.class);
        assertThat(it.paying().payment.amount()).isEqualTo(59_250);
    }

    @Test
    void a_paid_bottle_is_refunded_with_its_share_of_the_discount_and_without_the_delivery() {
        var it = anOrder().after(completed(2, 1_000, 3_000)).paid();

        cancel(it, ONE_ALMAVIVA);

        assertThat(it.batch.requestedRefunds()).extracting(Refund::amount).containsExactly(29_625L);
        assertThat(it.order.total()).isEqualTo(52_375).isEqualTo(it.payment.refundableAmount());
    }

    @Test
    void cancelling_the_last_lines_cancels_the_order() {
        var it = anOrder().paid();

        assertThat(cancel(it, BOTH_ALMAVIVAS, THE_BAROLO)).isInstanceOf(Outcome.Settled.class);

        assertThat(it.event(OrderCancelRequested.class).note()).isEqualTo(BY_CUSTOMER.note());
        assertThat(cancel(it, ONE_ALMAVIVA)).isInstanceOf(Outcome.Settled.class);
        it.assertUnchanged();
    }

    @Test
    void below_the_minimum_of_its_offer_a_customer_can_only_cancel_the_whole_order() {
        var it = ofOfferWithMinimum(2).paid();

        assertThat(cancel(it, ONE_ALMAVIVA)).isInstanceOf(Outcome.Adjusted.class);
        assertThat(cancel(it, THE_BAROLO)).isInstanceOf(Outcome.NotPossible.class);
        it.assertUnchanged();
        assertThat(cancel(it, ONE_ALMAVIVA, THE_BAROLO)).isInstanceOf(Outcome.Settled.class);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1", "3, 2", "6, 2"})
    void bottles_that_the_shop_takes_out_count_towards_the_minimum(int minimum, int toKeep) {
        var it = ofOfferWithMinimum(minimum).paymentRequested();

        it.change(locked -> locked.adjustments().cancel(List.of(THE_BAROLO), StoredOrder.BY_STAFF));

        assertThat(it.order.bill().units()).isEqualTo(2);
        assertThat(it.order.billing().minimumBottlesRemaining(it.order.terms())).isEqualTo(toKeep);
    }

    @Test
    void each_line_keeps_its_item_and_counts_its_own_units() {
        var it = ofOfferWithMinimum(0).paid();

        refund(it, null, false, THE_BAROLO);
        cancel(it, ONE_ALMAVIVA);
        it.change(locked -> {
            locked.adjustments().stockSettled(Long.MAX_VALUE);
            return locked;
        });

        assertThat(it.order.lines())
                .map(it.order.placement()::itemOf)
                .containsExactly(OFFER, SECOND_ITEM);
        assertThat(it.order.billing().unitsKept()).containsExactly(1, 1);
    }

    private static StoredOrder ofOfferWithMinimum(int bottles) {
        return new StoredOrder(
                Order.ofSale(
                        StoredOrder.ID,
                        StoredOrder.CUSTOMER,
                        List.of(
                                LineItem.ofItem(OFFER, ALMAVIVA, 2),
                                LineItem.ofItem(SECOND_ITEM, BAROLO, 1)),
                        new Placement.Terms(
                                OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL, OFFER, null, bottles),
                        StoredOrder.TIMES,
                        StoredOrder.NOON));
    }

    @Test
    void what_cannot_be_cancelled_is_rejected() {
        assertThat(cancel(anOrder().paymentRequested(), new OrderLine(BAROLO, 2)))
                .isInstanceOf(Outcome.TooMuch.class);
        assertThat(
                        List.of(
                                cancel(anOrder(), THE_BAROLO),
                                cancel(anOrder().delivered(), THE_BAROLO)))
                .hasOnlyElementsOfType(Outcome.NotPossible.class);
    }

    @Test
    void the_rest_of_an_unpaid_order_must_reach_the_minimum_charge() {
        assertThat(cancel(anOrder().after(completed(2, 79_604, 0)), BOTH_ALMAVIVAS))
                .isInstanceOf(Outcome.NotPossible.class);
        assertThat(cancel(anOrder().after(completed(2, 79_600, 0)), BOTH_ALMAVIVAS))
                .isInstanceOf(Outcome.Adjusted.class);
        assertThat(cancel(anOrder().after(completed(2, 79_604, 0)).paid(), BOTH_ALMAVIVAS))
                .isInstanceOf(Outcome.Adjusted.class);
    }

    @Test
    void an_adjustment_is_published_until_its_stock_or_that_of_a_later_one_is_settled() {
        var it = anOrder().paymentRequested();
        cancel(it, THE_BAROLO);
        var first = it.event(OrderAdjusted.class);
        resendAt(it, 29).assertUnchanged();
        assertThat(resendAt(it, 30).batch.events()).containsExactly(first);
        cancel(it, ONE_ALMAVIVA);
        long second = it.event(OrderAdjusted.class).version();

        it.after(new OrderStockAdjusted(ID, 2, CUSTOMER, first.version()));
        assertThat(resendAt(it, 60).event(OrderAdjusted.class).version()).isEqualTo(second);
        it.after(new OrderStockAdjusted(ID, 2, CUSTOMER, second + 1));
        resendAt(it, 90).assertUnchanged();
    }

    /// The order costs 82,000 won, of which the Barolo 19,750 and the delivery 3,000.
    @ParameterizedTest
    @CsvSource({
        "1, , 19750, 0, 62250, 3000",
        "1, 15000, 15000, 4750, 62250, 3000",
        "1, 20000, 20000, 0, 62000, 3000",
        "0, 5000, 5000, 0, 77000, 3000",
        "0, 80000, 80000, 0, 2000, 2000",
        "0, 82000, 82000, 0, 0, 0"
    })
    void an_amount_beyond_the_lines_lowers_the_price_of_what_is_kept(
            int barolos, Long amount, long refunded, long retained, long total, long deliveryCost) {
        var it = anOrder().after(completed(2, 1_000, 3_000)).delivered();

        var outcome =
                barolos == 0 ? refund(it, amount, true) : refund(it, amount, true, THE_BAROLO);

        assertThat(((Outcome.Adjusted) outcome).adjustment())
                .extracting(Adjustment::amount, Adjustment::retained)
                .containsExactly(refunded, retained);
        assertThat(List.of(it.order.total(), it.order.bill().deliveryCost()))
                .containsExactly(total, deliveryCost);
        assertThat(it.batch.events()).hasSize(barolos);
    }

    @Test
    void the_delivery_cost_is_refunded_with_the_last_lines() {
        var it = anOrder().after(completed(2, 1_000, 3_000)).delivered();

        refund(it, null, false, BOTH_ALMAVIVAS, THE_BAROLO);

        assertThat(it.payment.refundableAmount()).isZero();
        assertThat(it.order.status()).isEqualTo(OrderStatus.DELIVERED);
    }

    @Test
    void an_order_with_nothing_left_to_send_ends_and_is_refunded_once() {
        var it = anOrder().paid();

        assertThat(refund(it, 1L, false, BOTH_ALMAVIVAS, THE_BAROLO))
                .isInstanceOf(Outcome.Adjusted.class);

        assertThat(it.event(OrderCancelRequested.class).writtenOff())
                .containsExactly(BOTH_ALMAVIVAS, THE_BAROLO);
        assertThat(it.afterResponse(new RefundDue(it.payment.refundableAmount())).refunds.values())
                .extracting(Refund::amount)
                .containsExactly(TOTAL);
    }

    @Test
    void one_bottle_of_a_sale_is_refunded_or_cancelled_and_the_customer_keeps_the_others() {
        var it = anOrderOfASale(WhenOutOfStock.CANCEL).paid();

        refund(it, null, false, ONE_ALMAVIVA);
        cancel(it, THE_BAROLO);

        assertThat(it.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(ALMAVIVA, 1, 1), new AdjustedLine(BAROLO, 0, 0));
        assertThat(it.order)
                .extracting(Order::status, Order::total, order -> order.billing().hasWrittenOff())
                .containsExactly(OrderStatus.PREPARING, 29_625L, true);
    }

    @Test
    void an_amount_for_one_wine_or_for_the_delivery_leaves_the_worth_of_the_other_wines() {
        var it = anOrder().after(completed(2, 1_000, 3_000)).delivered();

        refund(it, 10_000, new AmountFor.Wine(ALMAVIVA));
        refund(it, 3_000, new AmountFor.Delivery());
        refund(it, null, true, THE_BAROLO);
        refund(it, null, true, BOTH_ALMAVIVAS);

        assertThat(it.refunds.values())
                .extracting(Refund::amount)
                .containsExactly(10_000L, 3_000L, 19_750L, 49_250L);
    }

    @Test
    void an_amount_is_not_more_than_the_price_of_what_it_is_for() {
        var it = anOrder().after(completed(2, 1_000, 3_000)).delivered();

        assertThat(
                        List.of(
                                refund(it, 19_751, new AmountFor.Wine(BAROLO)),
                                refund(it, 3_001, new AmountFor.Delivery()),
                                refund(it, 1, new AmountFor.Wine(new ProductId(new UUID(0, 9))))))
                .hasOnlyElementsOfType(Outcome.TooMuch.class);
        assertThat(it.refunds).isEmpty();
    }

    @Test
    void the_notes_of_adjustments_and_refunds_are_deleted_with_those_of_the_order() {
        var it = anOrder().delivered();
        it.refund(BAROLO, 1, false);
        var refund = it.batch.requestedRefunds().getFirst();
        it.then(locked ->
                        locked.refunds()
                                .applyResponse(
                                        refund, new PaymentProvider.RefundFailed("card closed")))
                .then(locked ->
                        locked.refunds().settle(refund.id(), "To Kim's account 1234", "Lee"));

        it.then(LockedOrder::erasePersonalData);

        assertThat(it.adjustments.values())
                .singleElement()
                .extracting(Adjustment::reason, Adjustment::message, Adjustment::amount)
                .containsExactly(null, null, 19_750L);
        assertThat(it.refunds.get(refund.id()).settlement()).isEmpty();
    }

    @Test
    void what_cannot_be_refunded_is_rejected() {
        assertThat(
                        List.of(
                                refund(anOrder().paid(), TOTAL + 1, true),
                                refund(anOrder().paid(), null, true, new OrderLine(BAROLO, 2))))
                .hasOnlyElementsOfType(Outcome.TooMuch.class);
        assertThat(
                        List.of(
                                refund(anOrder().authorized(), 1L, true),
                                refund(
                                        anOrder().paid().disputed(dispute(DisputeStatus.OPEN)),
                                        1L,
                                        true)))
                .hasOnlyElementsOfType(Outcome.NotPossible.class);
    }

    @Test
    void a_quote_keeps_the_discount_only_for_the_shops_fault_after_the_delivery() {
        var fault =
                Stream.of(WithdrawalReason.values())
                        .filter(WithdrawalReason::isMerchantFault)
                        .toList();
        var delivered = withPromoCodeMinimum().delivered();

        assertThat(
                        quote(delivered, WithdrawalReason.CHANGED_MIND)
                                .orElseThrow()
                                .repricing()
                                .discountLost())
                .isEqualTo(750);
        for (var reason : fault) {
            assertThat(quote(delivered, reason).orElseThrow().repricing().discountLost()).isZero();
            assertThat(
                            quote(withPromoCodeMinimum().paid(), reason)
                                    .orElseThrow()
                                    .repricing()
                                    .discountLost())
                    .isEqualTo(750);
        }
    }

    @Test
    void a_bottle_whose_return_is_announced_gets_no_second_quote() {
        var delivered = withPromoCodeMinimum().delivered();
        delivered.requestWithdrawal(BAROLO, 1);

        assertThat(quote(delivered, WithdrawalReason.CHANGED_MIND)).isEmpty();
    }

    @Test
    void goods_are_no_bottles_and_a_customer_cannot_keep_only_them() {
        var box = BAROLO;
        var it =
                StoredOrder.anOrderOf(
                                StoredOrder.TO_ADDRESS,
                                0,
                                null,
                                StoredOrder.almaviva(2, 30_000),
                                new PricedLine(box, LocalizedText.of("Gift box"), 12_000, 1, 0))
                        .paid();
        assertThat(it.order.bill().bottles().count()).isEqualTo(2);

        assertThat(cancel(it, BOTH_ALMAVIVAS)).isInstanceOf(Outcome.NotPossible.class);
        assertThat(cancel(it, new OrderLine(box, 1))).isInstanceOf(Outcome.Adjusted.class);

        assertThat(it.batch.requestedRefunds()).extracting(Refund::amount).containsExactly(12_000L);
    }

    private static StoredOrder withPromoCodeMinimum() {
        return StoredOrder.anOrderOf(
                StoredOrder.TO_ADDRESS,
                1_000,
                70_000L,
                StoredOrder.almaviva(2, 30_000),
                StoredOrder.barolo(1, 20_000));
    }

    private static Optional<Quote> quote(StoredOrder stored, WithdrawalReason reason) {
        var barolo = List.of(new OrderLine(BAROLO, 1));
        return stored.change(order -> order.adjustments().quoteForCustomer(barolo, reason));
    }

    private static StoredOrder resendAt(StoredOrder it, int seconds) {
        return it.at(NOON.plusSeconds(seconds)).then(locked -> locked.adjustments().handleDue());
    }

    private static Outcome refund(StoredOrder it, long amount, AmountFor subject) {
        var request =
                new AdjustOrder(List.of(), amount, "label", null, false, subject, false, null);
        return it.change(locked -> locked.adjustments().refund(request));
    }

    private static Outcome cancel(StoredOrder it, OrderLine... lines) {
        return it.change(locked -> locked.adjustments().cancel(List.of(lines), BY_CUSTOMER));
    }

    private static Outcome refund(
            StoredOrder it, Long amount, boolean restock, OrderLine... lines) {
        var request = new AdjustOrder(List.of(lines), amount, "cork", null, restock);
        return it.change(locked -> locked.adjustments().refund(request));
    }
}
