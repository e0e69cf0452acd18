package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.LAW;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOf;
import static com.winemall.order.orders.core.StoredOrder.barolo;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WithdrawalRulesTest {

    private final StoredOrder it = anOrderOf(TO_ADDRESS, 0, null, barolo(3, 100_000)).delivered();

    @Test
    void
            a_bottle_that_the_office_has_refunded_and_restocked_is_not_refunded_or_restocked_by_its_receipt() {
        var withdrawal = it.requestWithdrawal(BAROLO, 1);
        it.refund(BAROLO, 1, true);
        assertThat(it.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(BAROLO, 2, 0));

        assertThat(it.receive(withdrawal, null, 0, true)).isInstanceOf(Outcome.Done.class);

        it.assertUnchanged();
        assertThat(it.payment.refunded()).isEqualTo(100_000);
    }

    @Test
    void a_bottle_that_was_refunded_in_advance_is_restocked_when_it_is_returned() {
        var withdrawal = it.requestWithdrawal(BAROLO, 1);
        it.refund(BAROLO, 1, false);
        assertThat(it.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(BAROLO, 2, 1));
        assertThat(it.withdrawals.get(withdrawal).awaitsBottles()).isTrue();

        it.receive(withdrawal, null, 0, true);

        assertThat(it.event(OrderAdjusted.class))
                .extracting(OrderAdjusted::removed, OrderAdjusted::remaining)
                .containsExactly(List.of(), List.of(new AdjustedLine(BAROLO, 2, 0)));
        assertThat(it.payment.refunded()).isEqualTo(100_000);
        assertThat(it.withdrawals.get(withdrawal).awaitsBottles()).isFalse();
    }

    @Test
    void only_staff_can_do_without_a_bottle_that_was_refunded_in_advance() {
        var withdrawal = it.requestWithdrawal(BAROLO, 1);
        it.refund(BAROLO, 1, false);

        assertThat(it.receive(withdrawal, null, 1, true)).isInstanceOf(Outcome.NotPossible.class);
        assertThat(end(withdrawal, false)).isInstanceOf(Outcome.NotPossible.class);
        assertThat(end(withdrawal, true)).isInstanceOf(Outcome.Done.class);

        assertThat(it.withdrawals.get(withdrawal))
                .extracting(Withdrawal::status, Withdrawal::awaitsBottles)
                .containsExactly(Status.REFUNDED, false);
    }

    @Test
    void a_corked_bottle_can_be_refunded_beside_one_that_is_returned() {
        var withdrawal = it.requestWithdrawal(BAROLO, 2);

        assertThat(refundOthers(2)).isInstanceOf(AdjustOrder.Outcome.TooMuch.class);
        assertThat(refundOthers(1)).isInstanceOf(AdjustOrder.Outcome.Adjusted.class);
        it.receive(withdrawal, null, 0, true);

        assertThat(it.event(OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(BAROLO, 0, 1));
        assertThat(it.payment.refundableAmount()).isZero();
    }

    @Test
    void a_return_is_received_in_part_and_less_a_deduction_and_only_once() {
        var withdrawal = it.requestWithdrawal(BAROLO, 2);

        it.receive(withdrawal, 1, 53_000, false);

        var refund = it.batch.requestedRefunds().getFirst();
        assertThat(refund.amount()).isEqualTo(47_000);
        assertThat(it.withdrawals.values())
                .extracting(Withdrawal::quantity, Withdrawal::status, Withdrawal::deduction)
                .containsExactly(
                        tuple(1, Status.REFUNDED, 53_000L), tuple(1, Status.REQUESTED, 0L));
        assertThat(it.receive(withdrawal, 1, 53_000, false)).isInstanceOf(Outcome.Done.class);
        it.assertUnchanged();
        assertThat(
                        it.then(locked ->
                                        locked.refunds()
                                                .applyResponse(
                                                        refund, new PaymentProvider.Refunded()))
                                .event(OrderRefunded.class)
                                .deduction())
                .isEqualTo(53_000);
    }

    @Test
    void a_receipt_of_too_many_bottles_or_with_too_large_a_deduction_changes_nothing() {
        var withdrawal = it.requestWithdrawal(BAROLO, 1);

        assertThat(it.receive(withdrawal, 2, 0, true)).isInstanceOf(Outcome.NotPossible.class);
        it.assertUnchanged();
        assertThat(it.receive(withdrawal, 1, 100_001, true))
                .isInstanceOf(Outcome.NotPossible.class);
        it.assertUnchanged();
    }

    @Test
    void no_return_is_awaited_of_an_order_that_never_left_and_is_cancelled() {
        var unsent = anOrder(TO_ADDRESS).paid().then(locked -> locked.shipping().ship(PARCEL));
        unsent.requestWithdrawal(ALMAVIVA, 2);
        unsent.then(locked -> locked.shipping().undoShipment());

        unsent.cancel(BY_CUSTOMER, ALMAVIVA, 1);
        assertThat(unsent.withdrawals.values())
                .filteredOn(Withdrawal::awaitsBottles)
                .extracting(Withdrawal::quantity)
                .containsExactly(1);

        assertThat(unsent.cancelled().withdrawals.values()).noneMatch(Withdrawal::awaitsBottles);
    }

    @Test
    void a_return_is_accepted_on_the_working_day_after_a_weekend_and_a_public_holiday() {
        // The seventh day is Sunday 8 March.
        it.publicHolidays = (_, day) -> day.equals(LocalDate.of(2026, 3, 9));

        var inTime = it.at(day(9)).requestWithdrawal(BAROLO, 1);
        var late = it.at(day(10)).requestWithdrawal(BAROLO, 1);

        assertThat(it.withdrawals.get(inTime).late()).isFalse();
        assertThat(it.withdrawals.get(late).late()).isTrue();
    }

    @Test
    void a_request_is_recorded_and_confirmed_until_it_is_two_weeks_late() {
        var late = it.at(day(22)).requestWithdrawal(BAROLO, 1);
        assertThat(it.event(WithdrawalRequested.class)).isNotNull();
        assertThat(it.withdrawals.get(late).requestedAt()).isEqualTo(day(22));

        Outcome tooLate =
                it.at(day(23))
                        .change(locked ->
                                locked.withdrawals().request(BAROLO, 1, WithdrawalReason.DAMAGED));

        assertThat(tooLate).isEqualTo(new Outcome.NotPossible("The withdrawal period has ended"));
    }

    @Test
    void a_statement_that_is_matched_weeks_later_is_in_time_if_its_receipt_was() {
        it.requestWithdrawal(BAROLO, 1);

        it.at(day(30)).then(locked -> locked.withdrawals().acceptStatement(day(2)));

        assertThat(it.event(WithdrawalRequested.class).requestedAt()).isEqualTo(day(2));
        assertThat(it.withdrawals.values())
                .filteredOn(withdrawal -> withdrawal.requestedAt().equals(day(2)))
                .singleElement()
                .extracting(Withdrawal::quantity, Withdrawal::late)
                .containsExactly(2, false);
    }

    @Test
    void a_withdrawal_during_packing_is_confirmed_and_holds_the_order_until_it_is_refunded() {
        var packed = packed();

        packed.then(locked -> locked.withdrawals().request(BAROLO, 1, WithdrawalReason.DAMAGED));

        assertThat(packed.event(WithdrawalRequested.class).reason())
                .isEqualTo(WithdrawalReason.CHANGED_MIND);
        FulfilmentRules.Outcome shipment = packed.change(locked -> locked.box().ship(PARCEL));
        assertThat(shipment).satisfies(heldFor(FulfilmentHold.WITHDRAWAL));

        packed.refund(BAROLO, 1, true);

        assertThat(packed.order.hold()).isNull();
        assertThat(packed.payment.refundableAmount()).isEqualTo(200_000);
        assertThat(packed.withdrawals.values()).noneMatch(Withdrawal::awaitsBottles);
    }

    @Test
    void the_hold_lasts_while_any_request_is_open() {
        var packed = packed();
        var first = packed.requestWithdrawal(BAROLO, 1);
        var second = packed.requestWithdrawal(BAROLO, 1);

        packed.then(locked -> locked.withdrawals().end(List.of(first)));
        assertThat(packed.order.hold()).isEqualTo(FulfilmentHold.WITHDRAWAL);

        packed.then(locked -> locked.withdrawals().reject(List.of(second), "Agreed by phone"));
        assertThat(packed.order.hold()).isNull();
    }

    @Test
    void staff_release_a_parcel_that_the_carrier_has_and_its_withdrawal_stays_open() {
        var packed = packed();
        var withdrawal = packed.requestWithdrawal(BAROLO, 1);

        packed.then(locked -> locked.holds().endReview()).then(locked -> locked.box().ship(PARCEL));

        assertThat(packed.order.status().isDispatched()).isTrue();
        assertThat(packed.withdrawals.get(withdrawal).status()).isEqualTo(Status.REQUESTED);
        assertThat(packed.then(locked -> locked.box().undoShipment()).order.hold())
                .isEqualTo(FulfilmentHold.WITHDRAWAL);
    }

    @Test
    void the_period_counts_from_the_real_day_of_delivery() {
        var shipped = packed().then(locked -> locked.box().ship(PARCEL)).at(day(5));
        for (var impossible : List.of(LocalDate.of(2026, 2, 1), LocalDate.of(2026, 3, 7))) {
            FulfilmentRules.Outcome outcome =
                    shipped.change(locked -> locked.box().deliverOn(impossible));
            assertThat(outcome).isInstanceOf(FulfilmentRules.Outcome.ImpossibleDay.class);
        }

        shipped.then(locked -> locked.box().deliverOn(LocalDate.of(2026, 3, 3)));

        assertThat(WithdrawalPeriod.of(shipped.order, LAW, it.closedDays, it.publicHolidays).end())
                .isEqualTo("2026-03-11T00:00:00Z");
    }

    private static StoredOrder packed() {
        return anOrderOf(TO_ADDRESS, 0, null, barolo(3, 100_000))
                .paid()
                .then(locked -> locked.box().pack());
    }

    @Test
    void closed_days_do_not_count_for_the_time_to_return_wine() {
        assertThat(WithdrawalPeriod.of(it.order, LAW, it.closedDays, it.publicHolidays).end())
                .isEqualTo("2026-03-10T00:00:00Z");

        it.closed(2, 12).at(day(17));

        assertThat(WithdrawalPeriod.of(it.order, LAW, it.closedDays, it.publicHolidays).end())
                .isEqualTo("2026-03-20T00:00:00Z");
        assertThat(it.requestWithdrawal(BAROLO, 1)).isNotNull();
    }

    @Test
    void bottles_that_were_announced_cannot_be_announced_again() {
        var order = StoredOrder.anOrder(StoredOrder.TO_ADDRESS).delivered();
        order.requestWithdrawal(ALMAVIVA, 1);

        var outcome =
                order.change(locked ->
                        locked.withdrawals().request(ALMAVIVA, 2, WithdrawalReason.CHANGED_MIND));

        assertThat(outcome).isInstanceOf(WithdrawalRules.Outcome.NotPossible.class);
        order.assertUnchanged();
    }

    private Outcome end(UUID withdrawal, boolean byStaff) {
        return it.change(locked ->
                byStaff
                        ? locked.withdrawals().reject(List.of(withdrawal), null)
                        : locked.withdrawals().end(List.of(withdrawal)));
    }

    private AdjustOrder.Outcome refundOthers(int quantity) {
        var request =
                new AdjustOrder(
                        List.of(new OrderLine(BAROLO, quantity)),
                        null,
                        "cork",
                        null,
                        false,
                        new AmountFor.WholeOrder(),
                        true,
                        null);
        return it.change(locked -> locked.adjustments().refund(request));
    }
}
