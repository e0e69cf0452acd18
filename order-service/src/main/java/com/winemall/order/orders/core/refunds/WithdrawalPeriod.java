package com.winemall.order.orders.core.refunds;

import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.settings.ConsumerLaw;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The return window. It opens on shipment, because the parcel may arrive long before staff record
/// its receipt. Its end is computed from the recorded receipt, as consumer law prescribes, and
/// excludes closed days.
///
/// @param end the deadline; null until the receipt is recorded
public record WithdrawalPeriod(boolean hasBegun, @Nullable Instant end) {

    public static WithdrawalPeriod of(Order order, ConsumerLaw law, ClosedDays closed) {
        if (order.status() != OrderStatus.DELIVERED && order.status() != OrderStatus.COLLECTED) {
            return new WithdrawalPeriod(order.status() == OrderStatus.SHIPPING, null);
        }
        var receivedAt = Objects.requireNonNull(order.handover().receivedAt());
        int days = order.conditions().withdrawalDays();
        var end =
                closed.postpone(
                        new ConsumerLaw(law.country(), law.zone(), days).withdrawalEnd(receivedAt),
                        receivedAt);
        var lastDay = LocalDate.ofInstant(end.minusNanos(1), law.zone());
        return new WithdrawalPeriod(true, lastDay.plusDays(1).atStartOfDay(law.zone()).toInstant());
    }

    public boolean includes(Instant now) {
        return hasBegun && (end == null || now.isBefore(end));
    }
}
