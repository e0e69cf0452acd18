package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.aDozen;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOf;
import static com.winemall.order.orders.core.StoredOrder.barolo;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReceiptRulesTest {

    private static final ProductId RIESLING = new ProductId(new UUID(0, 11));
    private static final ProductId RIOJA = new ProductId(new UUID(0, 12));
    private static final LocalizedText TRIO = LocalizedText.of("Trio");
    private static final NamedSaving ANY_TWELVE =
            new NamedSaving(LocalizedText.of("Any twelve"), 24_000);
    private static final List<OrderLine> CASE =
            List.of(
                    new OrderLine(ALMAVIVA, 1),
                    new OrderLine(RIESLING, 1),
                    new OrderLine(RIOJA, 1));

    @Test
    void a_mixed_case_and_two_bottles_for_156_are_returned_with_one_refund_of_156() {
        var order = aCaseAndTwoBottles();
        order.then(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));
        var confirmation = order.event(WithdrawalRequested.class);

        receive(order, wholeReturn(order));

        assertThat(confirmation.refund()).isEqualTo(15_600);
        assertThat(confirmation.line().title()).isEqualTo(TRIO);
        assertThat(confirmation.moreLines()).containsExactly(barolo(2, 4_050));
        assertThat(order.event(OrderAdjusted.class).removed()).hasSize(4);
        assertThat(order.refunds.values()).extracting(Refund::amount).containsExactly(15_600L);
        assertThat(order.withdrawals.values()).noneMatch(Withdrawal::awaitsBottles);
        assertThat(emailOf(order))
                .extracting(
                        OrderRefunded::inFull,
                        OrderRefunded::repriced,
                        OrderRefunded::delivery,
                        OrderRefunded::kept)
                .containsExactly(true, null, null, List.of());
    }

    @Test
    void a_part_of_that_return_is_charged_no_delivery_and_loses_no_case_price() {
        var order = aCaseAndTwoBottles();
        order.then(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));

        var first = receive(order, part(order, ALMAVIVA, 1, false));
        var firstEmail = emailOf(order);
        var rest = receive(order, wholeReturn(order));

        // The Almaviva costs 3,000 of the case's 8,300, and so has 289 of its saving of 800.
        assertThat(List.of(first, rest)).containsExactly(2_711L, 12_889L);
        assertThat(firstEmail.repricing()).isNull();
        assertThat(firstEmail.kept()).isEmpty();
        assertThat(firstEmail.awaited())
                .extracting(PricedLine::productId)
                .containsExactly(RIESLING, RIOJA, BAROLO);
        assertThat(emailOf(order).delivery()).isNull();
    }

    @Test
    void the_bottles_that_are_really_kept_lose_free_delivery_with_the_first_part() {
        var order = aCaseAndTwoBottles();
        order.then(it -> it.withdrawals().request(CASE, WithdrawalReason.CHANGED_MIND));

        var first = receive(order, part(order, ALMAVIVA, 1, false));
        var repricing = emailOf(order).repricing();
        var rest = receive(order, wholeReturn(order));

        assertThat(List.of(first, rest)).containsExactly(2_711L - 690, 7_500L - 2_711);
        assertThat(repricing).isEqualTo(new Repricing(0, 0, 690));
    }

    @Test
    void a_lost_case_price_is_named_with_the_saving_that_the_order_showed() {
        var order = aCaseAndTwoBottles();

        order.requestWithdrawal(ALMAVIVA, 1);

        assertThat(order.event(WithdrawalRequested.class).repricing())
                .isEqualTo(new Repricing(511, 0, 690, List.of(new NamedSaving(TRIO, 800)), null));
    }

    @Test
    void only_the_kept_bottles_lose_their_discount_however_the_return_arrives() {
        var dozen = aDozen().delivered();
        dozen.requestWithdrawal(ALMAVIVA, 8);

        var first = receive(dozen, part(dozen, ALMAVIVA, 4, false));
        var email = emailOf(dozen);
        var second = receive(dozen, part(dozen, ALMAVIVA, 3, false));
        var third = receive(dozen, wholeReturn(dozen));

        assertThat(List.of(first, second, third))
                .containsExactly(64_000L, 54_000L, 18_000L - 3_000);
        assertThat(email.repricing())
                .isEqualTo(new Repricing(8_000, 0, 0, List.of(ANY_TWELVE), null));
        assertThat(email.kept()).containsExactly(almaviva(4, 20_000));
        assertThat(email.awaited()).containsExactly(almaviva(4, 20_000));
    }

    @Test
    void a_promo_code_stays_used_while_the_awaited_bottles_have_its_discount() {
        var order = anOrderOf(TO_ADDRESS, 90_000, 300_000L, barolo(3, 100_000)).delivered();
        order.requestWithdrawal(BAROLO, 2);

        var first = receive(order, part(order, BAROLO, 1, false));
        var adjusted = order.event(OrderAdjusted.class);
        var second = receive(order, wholeReturn(order));

        assertThat(List.of(first, second)).containsExactly(40_000L, 70_000L);
        assertThat(adjusted.repricing()).isEqualTo(new Repricing(0, 30_000, 0, null, 90_000L));
        assertThat(adjusted.promoCodeLapsed()).isFalse();
        assertThat(order.event(OrderAdjusted.class).promoCodeLapsed()).isTrue();
    }

    @Test
    void bottles_that_never_arrive_stay_at_the_price_paid_and_staff_see_what_that_waives() {
        var dozen = aDozen().delivered();
        dozen.requestWithdrawal(ALMAVIVA, 12);
        assertThat(receive(dozen, part(dozen, ALMAVIVA, 6, false))).isEqualTo(108_000);
        var missing = awaited(dozen).getFirst().id();

        dozen.then(it -> it.withdrawals().reject(List.of(missing), "They never arrived."));

        assertThat(dozen.withdrawals.get(missing).waived()).isEqualTo(12_000);
        assertThat(dozen.order.billing().basis().deferral()).isNull();
        assertThat(owed(dozen)).isEqualTo(108_000);
    }

    @Test
    void staff_who_know_that_the_rest_is_not_coming_charge_it_as_kept_in_the_one_refund() {
        var dozen = aDozen().delivered();
        dozen.requestWithdrawal(ALMAVIVA, 12);

        var refund = receive(dozen, part(dozen, ALMAVIVA, 6, true));

        assertThat(refund).isEqualTo(96_000);
        assertThat(dozen.event(OrderAdjusted.class).repriced()).isEqualTo(12_000);
        assertThat(awaited(dozen)).isEmpty();
        assertThat(emailOf(dozen).notReceived()).containsExactly(almaviva(6, 20_000));
    }

    @Test
    void a_refund_in_advance_of_a_part_does_not_count_the_other_part_as_kept() {
        var dozen = aDozen().delivered();
        dozen.requestWithdrawal(ALMAVIVA, 12);

        dozen.refund(ALMAVIVA, 6, false);

        assertThat(dozen.payment.refunded()).isEqualTo(108_000);
    }

    @Test
    void one_receipt_restocks_what_was_refunded_in_advance_and_refunds_the_rest() {
        var order = anOrder().delivered();
        order.then(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));
        order.refund(BAROLO, 1, false);
        var lines =
                awaited(order).stream()
                        .map(it ->
                                new Receipt.Line(
                                        it.id(), null, it.productId().equals(BAROLO), null))
                        .toList();

        var refund = receive(order, new Receipt(lines, 250, null, false));

        assertThat(refund).isEqualTo(59_000);
        assertThat(order.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(ALMAVIVA, 0, 2), new AdjustedLine(BAROLO, 0, 0));
    }

    @Test
    void a_retry_changes_nothing_and_a_stale_receipt_is_rejected() {
        var order = anOrder().delivered();
        order.then(it -> it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND));
        var whole = wholeReturn(order);
        var part = part(order, ALMAVIVA, 1, false);
        receive(order, part);

        Outcome retry = order.change(it -> it.receipts().receive(part));
        order.assertUnchanged();
        Outcome stale = order.change(it -> it.receipts().receive(whole));
        order.assertUnchanged();

        assertThat(retry).isInstanceOf(Outcome.Done.class);
        assertThat(stale).isInstanceOf(Outcome.NotPossible.class);
    }

    @Test
    void requests_join_the_open_return_which_is_declined_with_one_event() {
        var order = aCaseAndTwoBottles();
        order.then(it -> it.withdrawals().request(CASE, WithdrawalReason.CHANGED_MIND));
        order.requestWithdrawal(BAROLO, 1);
        var lines = awaited(order);

        order.then(it ->
                it.withdrawals().reject(lines.stream().map(Withdrawal::id).toList(), "Opened"));

        assertThat(lines)
                .extracting(Withdrawal::returnId)
                .containsOnly(lines.getFirst().returnId());
        var ended = order.event(WithdrawalEnded.class);
        assertThat(ended.line().title()).isEqualTo(TRIO);
        assertThat(ended.moreLines()).containsExactly(barolo(1, 4_050));
        assertThat(order.withdrawals.get(order.requestWithdrawal(BAROLO, 1)).returnId())
                .isNotEqualTo(lines.getFirst().returnId());
    }

    @Test
    void goodwill_that_exceeds_what_its_wine_still_costs_is_not_refunded_a_second_time() {
        var duo = List.of(new PriceTerms.Part(RIESLING, 1), new PriceTerms.Part(RIOJA, 1));
        var terms =
                new PriceTerms(
                        List.of(),
                        List.of(),
                        List.of(
                                new PriceTerms.MixedCase(
                                        new UUID(7, 7), LocalizedText.of("Duo"), 56_666, 2, duo)),
                        new PromoCodeTerms(100, 50_000L, WineSelection.ALL, false));
        var order =
                priced(
                                anOrder(TO_ADDRESS),
                                terms,
                                63_332,
                                line(RIESLING, 30_000, 2),
                                line(RIOJA, 33_333, 2))
                        .paid();
        var goodwill =
                new AdjustOrder(
                        List.of(),
                        9_000L,
                        "Label",
                        null,
                        false,
                        new AmountFor.Wine(RIESLING),
                        false,
                        null);
        order.change(it -> it.adjustments().refund(goodwill));

        order.cancel(BY_STAFF, RIOJA, 2);

        assertThat(order.refunds.values())
                .extracting(Refund::amount)
                .containsExactly(9_000L, 54_332L);
        assertThat(order.payment.refundableAmount()).isZero();
    }

    /// A case for 75.00 whose wines cost 83.00, and two bottles for 40.50 each. Delivery costs
    /// 6.90, and is free from 150.00.
    private static StoredOrder aCaseAndTwoBottles() {
        var order = anOrder(TO_ADDRESS);
        order.fulfilment =
                new FulfilmentSettings(
                        true,
                        true,
                        Duration.ofDays(14),
                        List.of(),
                        Tariff.flat(690, 15_000L, List.of()));
        var parts = CASE.stream().map(it -> new PriceTerms.Part(it.productId(), 1)).toList();
        var terms =
                new PriceTerms(
                        List.of(),
                        List.of(),
                        List.of(new PriceTerms.MixedCase(new UUID(7, 7), TRIO, 7_500, 1, parts)));
        return priced(
                        order,
                        terms,
                        15_600,
                        almaviva(1, 3_000),
                        line(RIESLING, 2_500, 1),
                        line(RIOJA, 2_800, 1),
                        barolo(2, 4_050))
                .delivered();
    }

    private static StoredOrder priced(
            StoredOrder order, PriceTerms terms, long total, PricedLine... lines) {
        long subtotal = Stream.of(lines).mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        return order.after(
                new OrderCompleted(
                        StoredOrder.ID,
                        2,
                        StoredOrder.CUSTOMER,
                        List.of(lines),
                        null,
                        subtotal,
                        subtotal - total,
                        total,
                        false,
                        StoredOrder.DUE,
                        null,
                        null,
                        null,
                        terms,
                        null,
                        null));
    }

    private static PricedLine line(ProductId wine, long price, int quantity) {
        return new PricedLine(wine, LocalizedText.of("A wine"), price, quantity);
    }

    private static List<Withdrawal> awaited(StoredOrder order) {
        return order.withdrawals.values().stream().filter(Withdrawal::awaitsBottles).toList();
    }

    private static Receipt wholeReturn(StoredOrder order) {
        var lines = awaited(order).stream().map(it -> new Receipt.Line(it.id(), null, true, null));
        return new Receipt(lines.toList(), 0, null, false);
    }

    private static Receipt part(StoredOrder order, ProductId wine, int quantity, boolean closes) {
        var lines =
                awaited(order).stream()
                        .filter(it -> it.productId().equals(wine))
                        .map(it -> new Receipt.Line(it.id(), quantity, true, null));
        return new Receipt(lines.toList(), 0, null, closes);
    }

    /// Returns the refund, and checks that the audit expects what is left.
    private static long receive(StoredOrder order, Receipt receipt) {
        long before = order.payment.refunded();
        Outcome outcome = order.change(it -> it.receipts().receive(receipt));
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        assertThat(owed(order)).isEqualTo(order.payment.refundableAmount());
        return order.payment.refunded() - before;
    }

    private static long owed(StoredOrder order) {
        return AmountOwed.of(List.of(order.order)).get(StoredOrder.ID).amount();
    }

    private static OrderRefunded emailOf(StoredOrder order) {
        var refund = List.copyOf(order.refunds.values()).getLast();
        return order.then(it -> it.refunds().applyResponse(refund, new PaymentProvider.Refunded()))
                .event(OrderRefunded.class);
    }
}
