package com.winemall.order.sales.allocation;

import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.order.sales.SaleEvents;
import com.winemall.order.sales.web.EventProblem;
import com.winemall.starter.web.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// What the controllers of `/api/events` do if the id is that of an allocation. All methods throw a
/// [ProblemException] if it is not, or if the rules refuse.
@Component
public class AllocationRequests {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Allocations allocations;
    private final AllocationChanges changes;
    private final SaleEvents events;
    private final AgeCheck age;
    private final Clock clock;

    AllocationRequests(
            Allocations allocations,
            AllocationChanges changes,
            SaleEvents events,
            AgeCheck age,
            Clock clock) {
        this.allocations = allocations;
        this.changes = changes;
        this.events = events;
        this.age = age;
        this.clock = clock;
    }

    public boolean exists(UUID id) {
        return allocations.find(new EventId(id)).isPresent();
    }

    public Allocation get(UUID id) {
        return allocations.find(new EventId(id)).orElseThrow(() -> EventProblem.notFound(id));
    }

    public Allocation plan(AllocationPlan plan, Leftover leftover) {
        requireValid(leftover, plan, "leftover.");
        return changes.plan(plan, leftover);
    }

    /// Waits a few seconds for product-service's answer, if more units are needed.
    public Allocation replan(UUID id, UnaryOperator<AllocationPlan> change) {
        var changed =
                decide(
                        id,
                        locked -> {
                            var before = locked.current();
                            var plan = change.apply(before.plan());
                            if (!plan.productId().equals(before.plan().productId())) {
                                requireValid(before.leftover(), plan, "leftover.");
                            }
                            return locked.replan(plan);
                        });
        var growsTo = changed.growsTo();
        return growsTo == null ? awaitUnits(changed) : requireUnits(changed, growsTo);
    }

    Allocation choose(UUID id, Leftover leftover) {
        return decide(
                id,
                locked -> {
                    requireValid(leftover, locked.current().plan(), "");
                    return locked.choose(leftover);
                });
    }

    /// @param path of the leftover in the request's body
    private void requireValid(Leftover leftover, AllocationPlan plan, String path) {
        var releaseId = leftover.releaseId();
        if ((leftover.to() == Leftover.Destination.RELEASE) != (releaseId != null)) {
            throw ProblemException.invalid(path + "releaseId", "is for RELEASE, which requires it");
        }
        if (releaseId != null
                && events.find(releaseId)
                        .filter(release -> release.plan().productId().equals(plan.productId()))
                        .filter(release -> !release.status().isOver())
                        .isEmpty()) {
            throw ProblemException.invalid(
                    path + "releaseId", "must be a release of the same wine that has not ended");
        }
    }

    /// Waits a few seconds for product-service's answer.
    public Allocation open(UUID id) {
        var opening = decide(id, LockedAllocation::open);
        return opening.status().hasUnits()
                ? opening
                : requireUnits(opening, opening.plan().quantity());
    }

    private Allocation requireUnits(Allocation asking, int wanted) {
        var allocation = awaitUnits(asking);
        if (allocation.awaitsUnits()) {
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "product-service has not answered yet; the allocation goes on when it does");
        }
        var available = allocation.available();
        if (available != null) {
            throw new ProblemException(
                    EventProblem.NOT_ENOUGH_STOCK,
                    "The allocation needs %d units, and %d are available"
                            .formatted(wanted, available),
                    Map.of("available", available));
        }
        return allocation;
    }

    /// Call it after the commit.
    ///
    /// @return the allocation after product-service's answer, or when the time is over
    public Allocation awaitUnits(Allocation asking) {
        long deadline = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
        var allocation = asking;
        while (allocation.awaitsUnits()
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            allocation = get(asking.id().value());
        }
        return allocation;
    }

    public Allocation close(UUID id) {
        return change(
                id,
                locked -> {
                    locked.close();
                    return locked.current();
                });
    }

    public void delete(UUID id, Caller caller) {
        AllocationProblem.requireNone(changes.delete(new EventId(id), caller.name()));
    }

    /// The units that no order has.
    public int remaining(Allocation allocation) {
        return allocation.plan().quantity() - allocations.drawn(allocation.id());
    }

    public Draw take(UUID id, Caller caller, int quantity, @Nullable String key) {
        refuseOutsider(id, caller);
        return AllocationProblem.placed(change(id, it -> it.take(caller.id(), quantity, key)));
    }

    /// The customer's last order that has not ended.
    public Optional<Draw> lastOrder(UUID id, Caller caller) {
        return allocations.holdings(new EventId(id), caller.id()).last(caller.id(), Draw::isLive);
    }

    public void decline(UUID id, Caller caller) {
        refuseOutsider(id, caller);
        decide(id, locked -> locked.decline(caller.id()));
    }

    /// A wish becomes an order without another request, so it needs what ordering needs.
    ///
    /// @param quantity 0 withdraws it
    public void wish(UUID id, Caller caller, int quantity) {
        if (quantity > 0) {
            caller.requireConfirmedEmail();
            requireAdult(caller.adult(), "Identify yourself, then refresh your access token");
        }
        refuseOutsider(id, caller);
        decide(id, locked -> locked.wish(caller.id(), quantity));
    }

    /// Without the lock, so that strangers cannot make the customers on the list wait.
    private void refuseOutsider(UUID id, Caller caller) {
        var own = allocations.holdings(new EventId(id), caller.id());
        if (own.shareOf(caller.id()) == null && own.drawsOf(caller.id()).isEmpty()) {
            throw AllocationProblem.of(get(id).refusalWithoutShare(clock.instant()));
        }
    }

    public AllocationWish wishOf(UUID id, Caller caller) {
        var holdings = allocations.holdings(new EventId(id), caller.id());
        var share = holdings.shareOf(caller.id());
        var granted = holdings.last(caller.id(), it -> it.action() == LogEntry.Action.GRANTED);
        return new AllocationWish(
                share == null ? 0 : share.wished(),
                granted.isEmpty() ? null : holdings.ordered(caller.id(), LogEntry.Action.GRANTED),
                granted.map(Draw::orderId).orElse(null));
    }

    void requireAdult(boolean isAdult, String detail) {
        age.requireForOrdering(isAdult, detail);
    }

    private Allocation decide(UUID id, Function<LockedAllocation, Optional<Refusal>> rule) {
        return change(
                id,
                locked -> {
                    AllocationProblem.requireNone(rule.apply(locked));
                    return locked.current();
                });
    }

    <R> R change(UUID id, Function<LockedAllocation, R> rule) {
        return changes.change(new EventId(id), rule).orElseThrow(() -> EventProblem.notFound(id));
    }

    /// @param orderId the last one that was placed for it
    public record AllocationWish(
            int quantity, @Nullable Integer granted, @Nullable OrderId orderId) {}
}
