package com.winemall.order.sales;

import com.winemall.contracts.EventId;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.firstcome.PoolTerms;
import com.winemall.firstcome.Pools;
import com.winemall.starter.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Applies product-service's replies to sale events. A repeated reply, or one that came after the
/// event was closed, has no effect.
@Component
@Transactional
public class AllotmentReplyHandler {

    private static final Logger log = LoggerFactory.getLogger(AllotmentReplyHandler.class);

    /// Entries that an event handles in a second, unless its plan has a rate. Others wait in its
    /// waiting room.
    private static final int ARRIVALS_PER_SECOND = 2_000;

    private final SaleEvents events;
    private final EventCache cache;
    private final Pools pools;
    private final Outbox outbox;
    private final EventTimes times;
    private final Clock clock;

    AllotmentReplyHandler(
            SaleEvents events,
            EventCache cache,
            Pools pools,
            Outbox outbox,
            EventTimes times,
            Clock clock) {
        this.events = events;
        this.cache = cache;
        this.pools = pools;
        this.outbox = outbox;
        this.times = times;
        this.clock = clock;
    }

    public void handle(List<? extends AllotmentReply> replies) {
        var now = clock.instant();
        var ids = replies.stream().map(AllotmentReply::eventId).collect(Collectors.toSet());
        Map<EventId, SaleEvent> current = new HashMap<>(events.lock(ids));
        Map<EventId, SaleEvent> changed = new LinkedHashMap<>();
        for (var reply : replies) {
            var event = current.get(reply.eventId());
            if (event == null) {
                throw new IllegalStateException("no event " + reply.eventId());
            }
            if (!event.awaits(reply)) {
                log.atInfo()
                        .addKeyValue("eventId", event.id())
                        .addKeyValue("reply", reply)
                        .log("stale allotment reply ignored");
                continue;
            }
            var next = after(event, reply, now);
            current.put(next.id(), next);
            changed.put(next.id(), next);
            log.atInfo()
                    .addKeyValue("eventId", event.id())
                    .addKeyValue("reply", reply)
                    .addKeyValue("from", event.status())
                    .addKeyValue("to", next.status())
                    .log("allotment reply applied");
        }
        events.store(changed.values());
        cache.announce(changed.values());
    }

    private SaleEvent after(SaleEvent event, AllotmentReply reply, Instant now) {
        return switch (reply) {
            case StockAllotted more when event.status() == EventStatus.OPEN -> {
                pools.grow(event.id().value(), (long) more.quantity() - event.plan().quantity());
                yield event.grown(more.quantity());
            }
            case AllotmentRejected rejected when event.status() == EventStatus.OPEN ->
                    event.notGrown(rejected.available());
            case StockAllotted allotted -> {
                pools.open(terms(event));
                yield event.allotted(allotted.price());
            }
            case StockEarmarked earmarked -> event.earmarked(earmarked.quantity(), times, now);
            case AllotmentRejected rejected -> {
                var scheduled = event.notAllotted(rejected.available(), times, now);
                // News of more units carries the id of the last request for an earmark.
                outbox.add(scheduled.command());
                yield scheduled;
            }
            case AllotmentReturned _ -> event.returned();
        };
    }

    private PoolTerms terms(SaleEvent event) {
        var plan = event.plan();
        return new PoolTerms(
                event.id().value(),
                plan.quantity(),
                event.waves().perCustomerMax(),
                plan.waitingLine(),
                Objects.requireNonNullElse(plan.arrivalsPerSecond(), ARRIVALS_PER_SECOND),
                event.opensAt(),
                plan.endsAt());
    }
}
