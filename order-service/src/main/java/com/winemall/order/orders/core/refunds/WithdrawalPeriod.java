package com.winemall.order.orders.core.refunds;

import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.settings.law.ConsumerLaw;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The withdrawal period. It opens on payment. Its end is computed from the day of receipt, as
/// consumer law prescribes, and excludes closed days.
///
/// A period that would end on a Saturday, Sunday or public holiday runs to the end of the next
/// working day (EU: Regulation 1182/71, article 3(4); France: Consumer Code, article L221-19;
/// Korea: Civil Act, article 161). In the customer's favour, this applies in every country, and the
/// holidays of both the shop's and the destination's country count.
///
/// @param end the deadline; null until the receipt is recorded
public record WithdrawalPeriod(boolean hasBegun, @Nullable Instant end) {

    /// No holiday calendar is complete, so late requests are still recorded for this long.
    private static final Duration LATE_REQUEST_WINDOW = Duration.ofDays(14);

    public static WithdrawalPeriod of(
            Order order, ConsumerLaw law, ClosedDays closed, PublicHolidays holidays) {
        if (order.status() != OrderStatus.DELIVERED && order.status() != OrderStatus.COLLECTED) {
            return new WithdrawalPeriod(order.status().isPaid(), null);
        }
        var receivedAt = Objects.requireNonNull(order.handover().receivedAt());
        var agreed =
                new ConsumerLaw(law.country(), law.zone(), order.conditions().withdrawalDays());
        var fulfilment = order.fulfilment();
        var address = fulfilment == null ? null : fulfilment.address();
        var destination = address == null ? law.country() : address.country();
        Predicate<LocalDate> isWorkingDay =
                day ->
                        holidays.isWorkingDay(law.country(), day)
                                && holidays.isWorkingDay(destination, day);

        var statutory = endOfWorkingDay(agreed.withdrawalEnd(receivedAt), law.zone(), isWorkingDay);
        return new WithdrawalPeriod(
                true,
                endOfWorkingDay(closed.postpone(statutory, receivedAt), law.zone(), isWorkingDay));
    }

    public boolean includes(Instant now) {
        return hasBegun && (end == null || now.isBefore(end));
    }

    /// Returns whether a request is recorded, either in time or late.
    public boolean accepts(Instant now) {
        return includes(now.minus(LATE_REQUEST_WINDOW));
    }

    public @Nullable Instant lateRequestsUntil() {
        return end == null ? null : end.plus(LATE_REQUEST_WINDOW);
    }

    /// Returns the first end of a working day that is not before the deadline.
    private static Instant endOfWorkingDay(
            Instant deadline, ZoneId zone, Predicate<LocalDate> isWorkingDay) {
        var day = LocalDate.ofInstant(deadline.minusNanos(1), zone);
        while (!isWorkingDay.test(day)) {
            day = day.plusDays(1);
        }
        return day.plusDays(1).atStartOfDay(zone).toInstant();
    }
}
