package com.winemall.order.sales;

import com.winemall.contracts.EventId;
import com.winemall.starter.outbox.Outbox;
import com.winemall.starter.timer.DueRows;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Opens and closes sale events at their times: asks product-service for their units, gives back
/// the rest, and repeats a request that was not answered.
@Component
class EventTimer implements DueRows {

    private final SaleEvents events;
    private final EventCache cache;
    private final RunEventHandler running;
    private final Leftovers leftovers;
    private final Outbox outbox;
    private final EventTimes times;
    private final Clock clock;

    EventTimer(
            SaleEvents events,
            EventCache cache,
            RunEventHandler running,
            Leftovers leftovers,
            Outbox outbox,
            EventTimes times,
            Clock clock) {
        this.events = events;
        this.cache = cache;
        this.running = running;
        this.leftovers = leftovers;
        this.outbox = outbox;
        this.times = times;
        this.clock = clock;
    }

    @Override
    public String timerName() {
        return "sale-events";
    }

    /// One at a time: [Leftovers] lock customers, in an order that holds only within an event.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public int handleDue(int max) {
        var now = clock.instant();
        var due = events.lockDue(now, max);
        var kept = events.withUndecidedOrders(settled(due));
        List<SaleEvent> acted = new ArrayList<>(due.size());
        List<SaleEvent> moved = new ArrayList<>();
        for (var event : due) {
            var next = act(event, kept.contains(event.id()), now);
            acted.add(next);
            if (next.status() != event.status()) {
                moved.add(next);
            }
        }
        events.store(acted);
        cache.announce(moved);
        return due.size();
    }

    private static Set<EventId> settled(List<SaleEvent> due) {
        return due.stream()
                .filter(event -> event.status() == EventStatus.SETTLED)
                .map(SaleEvent::id)
                .collect(Collectors.toSet());
    }

    /// @param kept whether the saga may still reserve units for one of its orders
    private SaleEvent act(SaleEvent event, boolean kept, Instant now) {
        if (!event.status().isOver() && !now.isBefore(event.plan().endsAt())) {
            return running.close(event, now);
        }
        return switch (event.status()) {
            case SCHEDULED ->
                    ask(
                            now.isBefore(event.allotsAt(times))
                                    ? event.earmarking(times, now)
                                    : event.allotting(times, now));
            case ALLOTTING, RETURNING -> ask(event.postponed(times.answerTimeout(), now));
            case SETTLED ->
                    kept || leftovers.handOut(event)
                            ? event.postponed(times.returnInterval(), now)
                            : ask(event.returning(times, now));
            case OPEN, CLOSING, CLOSED ->
                    throw new IllegalStateException(
                            event.id() + " has nothing to do in " + event.status());
        };
    }

    private SaleEvent ask(SaleEvent event) {
        outbox.add(event.command());
        return event;
    }
}
