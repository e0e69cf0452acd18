package com.winemall.order.sales.web;

import com.winemall.contracts.EventId;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.EventPlan;
import com.winemall.order.sales.Safeguards;
import com.winemall.order.sales.allocation.Allocation;
import com.winemall.order.sales.allocation.AllocationPlan;
import com.winemall.order.sales.allocation.AllocationRequests;
import com.winemall.order.sales.allocation.Leftover;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Shows allocations as sale events, for the requests that both kinds share. All methods throw a
/// [ProblemException] if the id is unknown, or if the rules refuse.
@Component
class AllocationEvents {

    private final AllocationRequests allocations;
    private final OrderTimes times;
    private final Clock clock;

    AllocationEvents(AllocationRequests allocations, OrderTimes times, Clock clock) {
        this.allocations = allocations;
        this.times = times;
        this.clock = clock;
    }

    boolean has(UUID id) {
        return allocations.exists(id);
    }

    /// In the transaction under way.
    ResponseEntity<EventView> create(NewEvent body) {
        var leftover = Objects.requireNonNullElse(body.leftover(), Leftover.FOR_SALE);
        return created(allocations.plan(planOf(body.plan()), leftover));
    }

    /// Waits a moment, so that the units are set aside when it answers. Call it after the commit.
    ResponseEntity<EventView> awaitUnits(EventId id) {
        return created(allocations.awaitUnits(allocations.get(id.value())));
    }

    private ResponseEntity<EventView> created(Allocation allocation) {
        return ResponseEntity.created(URI.create("/api/events/" + allocation.id()))
                .body(view(allocation));
    }

    EventView one(UUID id) {
        return view(allocations.get(id));
    }

    EventView change(UUID id, UnaryOperator<EventPlan> change) {
        return view(allocations.replan(id, plan -> planOf(change.apply(planOf(plan)))));
    }

    EventView open(UUID id) {
        return view(allocations.open(id));
    }

    EventView close(UUID id) {
        return view(allocations.close(id));
    }

    void delete(UUID id, Caller caller) {
        allocations.delete(id, caller);
    }

    private static AllocationPlan planOf(EventPlan plan) {
        var allocation =
                new AllocationPlan(
                        plan.name(),
                        plan.productId(),
                        plan.quantity(),
                        plan.price(),
                        plan.startsAt(),
                        plan.endsAt(),
                        plan.paymentWindow());
        if (!planOf(allocation).equals(plan)) {
            throw ProblemException.invalid(
                    "kind",
                    "ALLOCATION has no perCustomer, waitingLine, arrivalsPerSecond, tiers or safeguards");
        }
        return allocation;
    }

    /// With the defaults of what only releases have.
    private static EventPlan planOf(AllocationPlan plan) {
        return new EventPlan(
                plan.name(),
                plan.productId(),
                plan.quantity(),
                plan.price(),
                plan.startsAt(),
                plan.endsAt(),
                1,
                false,
                null,
                List.of(),
                plan.paymentWindow(),
                Safeguards.NONE);
    }

    private EventView view(Allocation allocation) {
        var now = clock.instant();
        var status = status(allocation, now);
        var available = allocation.shortOf();
        return new EventView(
                allocation.id(),
                EventKind.ALLOCATION,
                planOf(allocation.plan()).orPayableWithin(times.reservationWindow()),
                status,
                available == null ? null : EventProblem.NOT_ENOUGH_STOCK.code(),
                available,
                available == null ? null : Math.max(0, allocation.plan().quantity() - available),
                null,
                status == EventView.Status.CLOSED ? 0 : allocations.remaining(allocation),
                0,
                null,
                null,
                now);
    }

    private static EventView.Status status(Allocation allocation, Instant now) {
        if (allocation.status().isOver() || !now.isBefore(allocation.plan().endsAt())) {
            return EventView.Status.CLOSED;
        }
        return allocation.isOpen(now) ? EventView.Status.OPEN : EventView.Status.SCHEDULED;
    }
}
