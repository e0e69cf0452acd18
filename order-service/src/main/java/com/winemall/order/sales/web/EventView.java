package com.winemall.order.sales.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.EventId;
import com.winemall.firstcome.PoolState;
import com.winemall.firstcome.PoolView;
import com.winemall.order.sales.CallOff;
import com.winemall.order.sales.EventPlan;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.Safeguards;
import com.winemall.order.sales.SaleEvent;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A sale event in answers.
///
/// @param kind absent for a release
/// @param plan its price is null until it is known
/// @param remaining units that a new customer can have, without those kept for later tiers
/// @param waiting customers in the queue
/// @param unpaid units that become available again unless they are paid for; absent unless it is
///   open
/// @param reason why it is paused or has not opened
/// @param available units that it has, if they are too few
/// @param missing units that it needs to open
/// @param calledOff the merchant's words, if it was called off
/// @param lotteryHash of the secret that orders the entries before an opening
/// @param now the server's time, for countdowns on clients whose clock is wrong
record EventView(
        EventId id,
        @Nullable EventKind kind,
        @JsonUnwrapped EventPlan plan,
        Status status,
        @Nullable String reason,
        @Nullable Integer available,
        @Nullable Integer missing,
        @Nullable String calledOff,
        long remaining,
        long waiting,
        @Nullable Long unpaid,
        @Nullable String lotteryHash,
        Instant now) {

    /// Absent if it has none.
    @JsonProperty
    @Nullable Safeguards safeguards() {
        return plan.safeguards().equals(Safeguards.NONE) ? null : plan.safeguards();
    }

    enum Status {
        SCHEDULED,
        OPEN,
        SOLD_OUT,
        PAUSED,
        CLOSED
    }

    static EventView of(
            SaleEvent event,
            @Nullable CallOff callOff,
            @Nullable String lotteryHash,
            Duration paymentWindow,
            Instant now) {
        boolean over = event.status().isOver();
        boolean isShort = event.missing() > 0;
        return new EventView(
                event.id(),
                null,
                event.plan().orPayableWithin(paymentWindow),
                over ? Status.CLOSED : Status.SCHEDULED,
                isShort ? EventProblem.NOT_ENOUGH_STOCK.code() : null,
                isShort ? event.available() : null,
                isShort ? event.missing() : null,
                callOff == null ? null : callOff.message(),
                over ? 0 : event.plan().quantity(),
                0,
                null,
                lotteryHash,
                now);
    }

    static EventView of(
            SaleEvent event,
            PoolView pool,
            @Nullable String lotteryHash,
            Duration paymentWindow,
            Instant now) {
        return new EventView(
                event.id(),
                null,
                event.plan().orPayableWithin(paymentWindow),
                status(event, pool, now),
                pool.pauseReason(),
                null,
                null,
                null,
                Math.max(0, pool.free() - event.waves().keptAt(now)),
                pool.waiting(),
                pool.held(),
                lotteryHash,
                now);
    }

    private static Status status(SaleEvent event, PoolView pool, Instant now) {
        if (event.status() != EventStatus.OPEN || !now.isBefore(event.plan().endsAt())) {
            return Status.CLOSED;
        }
        if (pool.state() == PoolState.PAUSED) {
            return Status.PAUSED;
        }
        if (now.isBefore(event.opensAt())) {
            return Status.SCHEDULED;
        }
        return pool.soldOut() || pool.free() <= event.waves().keptAt(now)
                ? Status.SOLD_OUT
                : Status.OPEN;
    }
}
