package com.winemall.order.sales.allocation;

import com.winemall.contracts.EventId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An allocation as it is stored. Its id is that of its allotment, and the `eventId` of its orders.
///
/// @param requests number of requests for its units
/// @param growsTo the larger quantity that was requested, until product-service has answered
/// @param available units there were at the last request, if they were too few
/// @param openedAt when the offers were sent
/// @param logged number of the last entry of its log
/// @param dueAt when [LockedAllocation#handleDue] is next
public record Allocation(
        EventId id,
        AllocationPlan plan,
        Leftover leftover,
        AllocationStatus status,
        int requests,
        @Nullable Integer growsTo,
        @Nullable Integer available,
        @Nullable Instant openedAt,
        boolean reminded,
        long logged,
        @Nullable Instant dueAt) {

    /// It asks for its units as soon as it is handled.
    public static Allocation planned(
            EventId id, AllocationPlan plan, Leftover leftover, Instant now) {
        return new Allocation(
                id, plan, leftover, AllocationStatus.SHORT, 0, null, null, null, false, 0, now);
    }

    /// The units that there are, if it has none because they are too few.
    public @Nullable Integer shortOf() {
        return status == AllocationStatus.SHORT || status == AllocationStatus.ALLOTTING
                ? available
                : null;
    }

    /// Whether it waits for product-service to set units aside.
    boolean awaitsUnits() {
        return status == AllocationStatus.ALLOTTING || growsTo != null;
    }

    /// For a customer who is not on the list. Before the offers are sent it is what all are told.
    Refusal refusalWithoutShare(Instant now) {
        return openedAt == null && now.isBefore(plan.endsAt())
                ? new Refusal.NotOpen(plan.startsAt())
                : new Refusal.NoShare();
    }

    /// Whether customers can take their shares.
    public boolean isOpen(Instant now) {
        return status == AllocationStatus.OPEN && now.isBefore(plan.endsAt());
    }
}
