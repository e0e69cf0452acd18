package com.winemall.order.orders.core;

import com.winemall.settings.ConsumerLaw;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// When a customer can give wine back: from the shipment on, because the parcel may arrive long
/// before staff record that. The legal period counts from the recorded receipt.
///
/// @param end null until the receipt is recorded
public record WithdrawalPeriod(boolean hasBegun, @Nullable Instant end) {

    public static WithdrawalPeriod of(Order order, ConsumerLaw law) {
        if (order.status() != OrderStatus.DELIVERED && order.status() != OrderStatus.COLLECTED) {
            return new WithdrawalPeriod(order.status() == OrderStatus.SHIPPING, null);
        }
        // Orders from before have no such time.
        var receivedAt = Objects.requireNonNullElse(order.receivedAt(), order.updatedAt());
        return new WithdrawalPeriod(true, law.withdrawalEnd(receivedAt));
    }

    public boolean includes(Instant now) {
        return hasBegun && (end == null || now.isBefore(end));
    }
}
