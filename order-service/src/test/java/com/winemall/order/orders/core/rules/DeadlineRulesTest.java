package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.day;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineRulesTest {

    /// It can be collected until day 14.
    private final StoredOrder it = ready(anOrder().paid());

    @Test
    void a_holiday_moves_the_deadline_of_a_pickup_once_and_the_customer_is_notified() {
        skip(it.closed(10, 20));

        assertThat(it.event(OrderReady.class))
                .extracting(OrderReady::collectBy, OrderReady::extended)
                .containsExactly(day(24), true);
        skip(it).assertUnchanged();
        assertThat(it.due().order.progress().reason()).isEqualTo(CancelReason.OVERDUE);
        assertThat(it.now).isEqualTo(day(24));
    }

    @Test
    void a_pickup_that_is_due_during_a_holiday_is_not_cancelled() {
        assertThat(it.closed(10, 20).due().order)
                .extracting(Order::status, each -> each.progress().dueAt())
                .containsExactly(OrderStatus.READY, day(24));
    }

    @Test
    void a_holiday_that_is_made_longer_adds_only_its_further_days() {
        skip(it.closed(10, 20));

        it.closedDays = ClosedDays.NONE;
        skip(it.closed(10, 12).closed(12, 23));

        assertThat(it.order.progress().dueAt()).isEqualTo(day(27));
    }

    @Test
    void a_holiday_after_the_deadline_does_not_move_it() {
        assertThat(it.closed(15, 20).then(LockedOrder::handleDue).order.progress().reason())
                .isEqualTo(CancelReason.OVERDUE);
    }

    @Test
    void the_time_to_collect_an_order_that_is_made_ready_during_a_holiday_begins_after_it() {
        var later = ready(anOrder().paid().closed(1, 5).at(day(3)));

        assertThat(later.event(OrderReady.class).collectBy()).isEqualTo(day(19));
        skip(later).assertUnchanged();
    }

    @Test
    void an_order_on_hold_is_not_cancelled_and_can_be_collected_for_the_whole_time_afterwards() {
        it.disputed(dispute(DisputeStatus.OPEN)).due();
        assertThat(it.order)
                .extracting(Order::status, each -> each.progress().dueAt())
                .containsExactly(OrderStatus.READY, null);

        it.at(day(40)).disputed(dispute(DisputeStatus.CLOSED));

        assertThat(it.event(OrderReady.class).collectBy())
                .isEqualTo(day(54))
                .isEqualTo(it.order.progress().dueAt());
    }

    @Test
    void an_order_whose_money_was_charged_back_ends_at_its_deadline() {
        it.disputed(dispute(DisputeStatus.OPEN)).due().disputed(dispute(DisputeStatus.LOST));

        assertThat(it.due().order.status()).isEqualTo(OrderStatus.CANCELLED);
    }

    @Test
    void a_holiday_moves_a_long_time_to_pay_and_not_a_short_one() {
        var present = skip(anOrder().paymentRequested().closed(0, 5));
        var away = anOrder().paymentRequested();
        extend(away, day(2));
        skip(away.closed(1, 5));

        assertThat(present.order.deadline().paymentDueAt()).isEqualTo(DUE);
        assertThat(away.order.deadline().paymentDueAt()).isEqualTo(day(6));
    }

    @Test
    void a_stop_gives_even_a_short_time_to_pay_back() {
        var unpaid =
                anOrder().paymentRequested().stopped(DUE.minusSeconds(200), DUE.plusSeconds(600));

        unpaid.at(DUE.plusSeconds(600)).then(LockedOrder::handleDue);

        assertThat(unpaid.order.deadline().paymentDueAt()).isEqualTo(DUE.plusSeconds(800));
    }

    @Test
    void no_order_expires_in_a_stop_however_long_it_lasts() {
        var unpaid = anOrder().paymentRequested();
        int moves = 0;

        while (unpaid.order.progress().dueAt().isBefore(day(1))) {
            unpaid.closedDays =
                    new ClosedDays(
                            List.of(Period.ongoingStop(NOON, unpaid.order.progress().dueAt())));
            unpaid.due();
            moves++;
        }

        assertThat(unpaid.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        assertThat(moves).isLessThan(12);
    }

    @Test
    void a_stop_during_a_holiday_moves_a_short_time_to_pay() {
        var unpaid = skip(anOrder().paymentRequested().closed(0, 5));
        unpaid.closedDays =
                new ClosedDays(
                        List.of(
                                Period.holiday(NOON, day(5)),
                                Period.stop(NOON.plusSeconds(10), NOON.plusSeconds(40))));

        assertThat(skip(unpaid).order.deadline().paymentDueAt()).isEqualTo(DUE.plusSeconds(30));
    }

    @Test
    void a_stop_moves_the_deadline_of_a_pickup_unless_it_is_brief_and_long_before() {
        it.closedDays = stop(day(1), day(1).plusSeconds(600));
        assertThat(skip(it).batch.events()).isEmpty();

        it.closedDays = stop(day(2), day(4));
        assertThat(skip(it).event(OrderReady.class).collectBy()).isEqualTo(day(16));

        it.closedDays = stop(day(16).minusSeconds(60), day(16).plusSeconds(60));
        assertThat(it.due().event(OrderReady.class).collectBy())
                .isEqualTo(day(16).plusSeconds(180));
    }

    /// Monday 29 March 2027 is a public holiday.
    @ParameterizedTest
    @CsvSource({
        "TRANSFER,  P2D,  2027-03-01T10:00:00Z, 2027-03-04T10:00:00Z",
        "TRANSFER,  P2D,  2027-03-05T10:00:00Z, 2027-03-10T10:00:00Z",
        "TRANSFER,  P2D,  2027-03-06T15:00:00Z, 2027-03-11T00:00:00Z",
        "TRANSFER,  P2D,  2027-03-26T10:00:00Z, 2027-04-01T10:00:00Z",
        "TRANSFER,  PT3H, 2027-03-06T10:00:00Z, 2027-03-06T13:00:00Z",
        "AT_PICKUP, P2D,  2027-03-05T10:00:00Z, 2027-03-07T10:00:00Z"
    })
    void a_transfer_gets_banking_days_and_one_more_for_staff(
            PaymentMethod method, Duration within, Instant chosenAt, Instant expected) {
        var unpaid = anOrder().paymentRequested().at(chosenAt);
        unpaid.publicHolidays = (_, day) -> day.equals(LocalDate.of(2027, 3, 29));

        Duration window = unpaid.change(it -> it.deadlines().windowFor(method, within));

        assertThat(chosenAt.plus(window)).isEqualTo(expected);
    }

    private static ClosedDays stop(Instant from, Instant until) {
        return new ClosedDays(List.of(Period.stop(from, until)));
    }

    @Test
    void staff_give_more_time_and_never_less() {
        assertThat(extend(it, day(30))).isInstanceOf(Outcome.Extended.class);
        assertThat(it.event(OrderReady.class).collectBy())
                .isEqualTo(day(30))
                .isEqualTo(it.order.progress().dueAt());

        assertThat(extend(it, day(30))).isInstanceOf(Outcome.Extended.class);
        it.assertUnchanged();
        assertThat(List.of(extend(it, day(29)), extend(it, day(91))))
                .hasOnlyElementsOfType(Outcome.OutOfRange.class);
        assertThat(extend(anOrder().paid(), day(30))).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    private static StoredOrder ready(StoredOrder paid) {
        return paid.then(locked -> locked.pickup().ready(null, "012345"));
    }

    private static StoredOrder skip(StoredOrder order) {
        return order.then(locked -> locked.deadlines().skipClosedDays());
    }

    private static Outcome extend(StoredOrder order, Instant later) {
        return order.change(locked -> locked.extension().extendTo(later));
    }
}
