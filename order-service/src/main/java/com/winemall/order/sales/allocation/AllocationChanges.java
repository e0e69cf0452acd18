package com.winemall.order.sales.allocation;

import com.winemall.contracts.EventId;
import com.winemall.contracts.Topic;
import com.winemall.contracts.Topics;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.EventTimes;
import com.winemall.order.sales.RunEventHandler;
import com.winemall.order.sales.SaleEvents;
import com.winemall.order.orders.PlaceOrderHandler;
import com.winemall.starter.FreshIds;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.outbox.Outbox;
import com.winemall.starter.timer.DueRows;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The one way to change allocations: locks one, lets a rule of [LockedAllocation] decide, and
/// stores the result with its orders and messages. Joins the transaction under way, if there is
/// one.
@Component
public class AllocationChanges implements DueRows {

    private static final Logger log = LoggerFactory.getLogger(AllocationChanges.class);

    private final Allocations allocations;
    private final PlaceOrderHandler placing;
    private final Outbox outbox;
    private final EventTimes eventTimes;
    private final OrderTimes orderTimes;
    private final FreshIds ids;
    private final Clock clock;
    private final RunEventHandler releases;
    private final SaleEvents events;

    AllocationChanges(
            Allocations allocations,
            PlaceOrderHandler placing,
            Outbox outbox,
            EventTimes eventTimes,
            OrderTimes orderTimes,
            FreshIds ids,
            Clock clock,
            RunEventHandler releases,
            SaleEvents events) {
        this.allocations = allocations;
        this.placing = placing;
        this.outbox = outbox;
        this.eventTimes = eventTimes;
        this.orderTimes = orderTimes;
        this.ids = ids;
        this.clock = clock;
        this.releases = releases;
        this.events = events;
    }

    /// Requests the units at once, so that no other sale gets them.
    @Transactional
    public Allocation plan(AllocationPlan plan, Leftover leftover) {
        var planned = Allocation.planned(new EventId(ids.next()), plan, leftover, clock.instant());
        return decide(planned, AllocationChanges::whatIsDue);
    }

    /// @return empty if there is no such allocation
    @Transactional
    public <R> Optional<R> change(EventId id, Function<LockedAllocation, R> rule) {
        return allocations.lock(Set.of(id)).stream().findAny().map(it -> decide(it, rule));
    }

    /// Hides an allocation that was made by mistake (ADR 50).
    @Transactional
    public Optional<Refusal> delete(EventId id, String staff) {
        var refusal = change(id, locked -> locked.withdraw(staff)).orElseThrow();
        if (refusal.isEmpty()) {
            allocations.markDeleted(id, clock.instant());
            log.atInfo().addKeyValue("eventId", id).log("allocation deleted");
        }
        return refusal;
    }

    /// Applies product-service's replies. A repeated one has no effect.
    ///
    /// @return those that are not about allocations
    @Transactional
    public List<AllotmentReply> apply(List<AllotmentReply> replies) {
        var about = replies.stream().map(AllotmentReply::eventId).collect(Collectors.toSet());
        List<AllotmentReply> others = new ArrayList<>(replies);
        for (var allocation : allocations.lock(about)) {
            var own = replies.stream().filter(it -> it.eventId().equals(allocation.id())).toList();
            others.removeAll(own);
            var applied = decide(allocation, locked -> own.stream().filter(locked::apply).toList());
            applied.forEach(reply -> tellHeir(allocation.leftover().releaseId(), reply));
        }
        return others;
    }

    /// product-service has moved the units already.
    private void tellHeir(@Nullable EventId release, AllotmentReply reply) {
        if (release != null
                && reply instanceof AllotmentReturned returned
                && returned.quantity() > 0
                && returned.unitsOfHeir() != null) {
            releases.raiseTo(release, returned.unitsOfHeir());
        }
    }

    @Override
    public String timerName() {
        return "allocations";
    }

    /// One allocation may place thousands of orders.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public int handleDue(int max) {
        var due = allocations.lockDue(clock.instant(), max);
        due.forEach(allocation -> decide(allocation, AllocationChanges::whatIsDue));
        return due.size();
    }

    private static Allocation whatIsDue(LockedAllocation locked) {
        locked.handleDue();
        return locked.current();
    }

    private <R> R decide(Allocation before, Function<LockedAllocation, R> rule) {
        var id = before.id();
        var holdings = allocations.holdings(id, null);
        var sharesBefore = holdings.shares();
        var context =
                new LockedAllocation.Context(
                        clock.instant(),
                        ids::next,
                        eventTimes,
                        orderTimes,
                        release -> events.find(release).orElseThrow().status());
        var locked = new LockedAllocation(before, holdings, context);

        var result = rule.apply(locked);

        var after = locked.current();
        if (!after.equals(before)) {
            allocations.store(after);
        }
        allocations.storeShares(id, sharesBefore, holdings.shares());
        if (!locked.placedOrders().isEmpty()) {
            placing.placeAdmitted(locked.placedOrders());
        }
        allocations.addToLog(id, locked.newLogEntries());
        outbox.add(messages(locked));
        if (after.status() != before.status()) {
            log.atInfo()
                    .addKeyValue("eventId", id)
                    .addKeyValue("from", before.status())
                    .addKeyValue("to", after.status())
                    .log("allocation status changed");
        }
        return result;
    }

    private static List<Outgoing> messages(LockedAllocation locked) {
        List<Outgoing> messages = new ArrayList<>();
        for (var command : locked.commands()) {
            messages.add(
                    Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command));
        }
        for (var notice : locked.notices()) {
            var id =
                    "%s/%s/%d/%s"
                            .formatted(
                                    notice.eventId(),
                                    notice.customerId(),
                                    notice.ticket(),
                                    Topic.nameOf(notice.getClass()));
            messages.add(Outgoing.to(Topics.ORDER_QUEUES, id, notice));
        }
        return messages;
    }
}
