package com.winemall.order.sales.core.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.OrderStatus;
import org.jspecify.annotations.Nullable;

/// An order that draws from an allocation: its entry in the log, and what has become of it.
///
/// @param action the log action: TAKEN, GRANTED or GRANTED_MANUALLY
/// @param ordered the units with which the order was placed
/// @param quantity the ordered units without those that the order has released, once these are back
///   in the allotment; in the state WRITTEN_OFF, only those that are lost
public record AllocationOrder(
        AllocationLogEntry.Action action,
        CustomerId customerId,
        OrderId orderId,
        int ordered,
        int quantity,
        @Nullable String requestKey,
        State state) {

    /// Returns whether the order may still have units of the allotment. An ended order has them
    /// until the saga confirms that they are back.
    public boolean hasUnits() {
        return state != State.ENDED;
    }

    /// Returns whether the order has ended, or has released units.
    public boolean hasReleasedUnits() {
        return !isLive() || quantity < ordered;
    }

    public boolean isLive() {
        return state == State.UNPAID || state == State.PAID;
    }

    public enum State {
        UNPAID,
        PAID,
        /// The order has ended; the saga has not confirmed that its units are back.
        ENDING,
        /// The order has ended, and some of its units do not come back, for example because they
        /// broke.
        WRITTEN_OFF,
        ENDED;

        /// @param hasUnits false once the saga of an ended order has ended, too
        /// @param hasWrittenOff whether units of the order are not for sale again
        public static State of(OrderStatus status, boolean hasUnits, boolean hasWrittenOff) {
            return switch (status) {
                case PENDING, BACKORDERED, NOTPAYED, PAYING -> UNPAID;
                case PREPARING, SHIPPING, DELIVERED, READY, COLLECTED -> PAID;
                case STOCK_OUT, TIMEOUT, CANCELLED -> {
                    if (hasUnits) {
                        yield ENDING;
                    }
                    yield hasWrittenOff ? WRITTEN_OFF : ENDED;
                }
            };
        }
    }
}
