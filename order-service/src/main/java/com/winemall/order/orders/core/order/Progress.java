package com.winemall.order.orders.core.order;

import com.winemall.contracts.CancelReason;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Where an order stands in its life cycle.
///
/// @param reason why it ended
/// @param position the position in the backorder queue, from 1
/// @param cancellation present if it was requested while the saga was deciding, or if staff wrote a
///   note or a message with it
/// @param dueAt when `LockedOrder.handleDue` is called next. An ended order has a due time until
///   its saga has ended, too
/// @param sagaVersion the version of the last outcome that was applied
/// @param version changed only by [OrderRevision], like `updatedAt`
@RecordBuilder
public record Progress(
        OrderStatus status,
        @Nullable CancelReason reason,
        @Nullable Integer position,
        Order.@Nullable Cancellation cancellation,
        @Nullable Instant dueAt,
        long sagaVersion,
        long version,
        Instant updatedAt)
        implements ProgressBuilder.With {

    static Progress pending(Instant now, OrderTimes times) {
        return ProgressBuilder.builder()
                .status(OrderStatus.PENDING)
                .dueAt(now.plus(times.outcomeTimeout()))
                .version(1)
                .updatedAt(now)
                .build();
    }
}
