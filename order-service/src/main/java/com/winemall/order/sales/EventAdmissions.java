package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.Topic;
import com.winemall.contracts.Topics;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.EntryDecided;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.order.QueueEvent.QueueClosed;
import com.winemall.contracts.order.QueueEvent.QueueJoined;
import com.winemall.firstcome.Admission;
import com.winemall.firstcome.PoolOwner;
import com.winemall.firstcome.QueuePosition;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.live.CustomerUpdate;
import com.winemall.order.live.Frame;
import com.winemall.order.live.LiveBroadcast;
import com.winemall.order.orders.OrderBatches;
import com.winemall.starter.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Places an order for each admission to a sale event, in the transaction that stores the
/// admission.
@Component
class EventAdmissions implements PoolOwner {

    private static final Logger log = LoggerFactory.getLogger(EventAdmissions.class);

    private final EventCache cache;
    private final SaleEvents events;
    private final CallOffs callOffs;
    private final OrderBatches orders;
    private final EntryResults results;
    private final LiveBroadcast broadcast;
    private final Outbox outbox;

    private final OrderTimes times;
    private final Clock clock;

    EventAdmissions(
            EventCache cache,
            SaleEvents events,
            CallOffs callOffs,
            OrderBatches orders,
            EntryResults results,
            LiveBroadcast broadcast,
            Outbox outbox,
            OrderTimes times,
            Clock clock) {
        this.cache = cache;
        this.events = events;
        this.callOffs = callOffs;
        this.orders = orders;
        this.results = results;
        this.broadcast = broadcast;
        this.outbox = outbox;

        this.times = times;
        this.clock = clock;
    }

    /// Refuses customers who have deleted their accounts, for example while they were in a lottery.
    @Override
    public Map<Admission, String> admitted(List<Admission> all) {
        var former =
                events.formerCustomers(
                        all.stream().map(it -> new CustomerId(it.person())).toList());
        Map<Admission, String> refused =
                all.stream()
                        .filter(it -> former.contains(new CustomerId(it.person())))
                        .collect(Collectors.toMap(it -> it, _ -> "FORMER_CUSTOMER"));
        var admissions = all.stream().filter(it -> !refused.containsKey(it)).toList();
        var now = clock.instant();
        orders.place(admissions.stream().map(admission -> order(admission, now)).toList());
        // The others were admitted at once and got the result in the response.
        var served = admissions.stream().filter(Admission::fromQueue).toList();
        tell(served, "ADMITTED", now);
        AfterCommit.run(
                () -> served.forEach(admission -> results.publish(admission(admission, now))));
        return refused;
    }

    private Order order(Admission admission, Instant now) {
        var event = eventOf(admission.poolId());
        return Order.admitted(
                        new OrderId(admission.reference()),
                        new CustomerId(admission.person()),
                        LineItem.ordered(event.plan().productId(), admission.quantity(), null),
                        admission.fromQueue() ? WhenOutOfStock.RESERVE : WhenOutOfStock.CANCEL,
                        event.id(),
                        times,
                        now)
                .payableWithin(event.plan().paymentWindow());
    }

    private static EntryDecided admission(Admission admission, Instant now) {
        return new EntryDecided(
                new EventId(admission.poolId()),
                new CustomerId(admission.person()),
                EntryOutcome.ADMITTED.name(),
                new OrderId(admission.reference()),
                admission.number(),
                now);
    }

    @Override
    public void joined(List<QueuePosition> people) {
        var now = clock.instant();
        outbox.addAfterRush(
                people.stream()
                        .map(it ->
                                outgoing(
                                        new QueueJoined(
                                                new EventId(it.poolId()),
                                                new CustomerId(it.person()),
                                                it.ticket(),
                                                eventOf(it.poolId()).plan().name(),
                                                it.position(),
                                                now)))
                        .toList());
    }

    @Override
    public void unserved(List<Admission> admissions) {
        var now = clock.instant();
        // Their customers are told the real reason.
        var calledOff =
                callOffs.of(
                        admissions.stream()
                                .map(it -> new EventId(it.poolId()))
                                .distinct()
                                .toList());
        outbox.add(
                admissions.stream()
                        .filter(it -> !calledOff.containsKey(new EventId(it.poolId())))
                        .map(it ->
                                outgoing(
                                        new QueueClosed(
                                                new EventId(it.poolId()),
                                                new CustomerId(it.person()),
                                                it.ticket(),
                                                eventOf(it.poolId()).plan().name(),
                                                now)))
                        .toList());
        left(admissions);
    }

    private static Outgoing outgoing(QueueEvent event) {
        var id =
                "%s/%s/%d/%s"
                        .formatted(
                                event.eventId(),
                                event.customerId(),
                                event.ticket(),
                                Topic.nameOf(event.getClass()));
        return Outgoing.to(Topics.ORDER_QUEUES, id, event);
    }

    private SaleEvent eventOf(UUID poolId) {
        return cache.find(new EventId(poolId)).orElseThrow();
    }

    @Override
    public void left(List<Admission> admissions) {
        tell(admissions, "LEFT", clock.instant());
    }

    @Override
    public void moved(List<QueuePosition> head, Instant at) {
        broadcast.announce(
                head.stream()
                        .map(it -> update(it.poolId(), it.person(), "WAITING", it.position(), at))
                        .toList());
    }

    private void tell(List<Admission> admissions, String status, Instant now) {
        broadcast.announce(
                admissions.stream()
                        .map(it -> update(it.poolId(), it.person(), status, null, now))
                        .toList());
    }

    private static CustomerUpdate update(
            UUID poolId, UUID person, String status, @Nullable Long position, Instant now) {
        return new CustomerUpdate(
                new CustomerId(person),
                ChronoUnit.MICROS.between(Instant.EPOCH, now),
                new Frame(Frame.Kind.QUEUE, poolId, status, null, position, now));
    }

    @Override
    public void settling(UUID poolId) {
        events.lock(new EventId(poolId));
    }

    @Override
    public void settled(UUID poolId, long withdrawn) {
        var id = new EventId(poolId);
        var event = events.lock(id).orElseThrow();
        var settled = event.settled(clock.instant());
        events.store(List.of(settled));
        cache.announce(List.of(settled));
        log.atInfo()
                .addKeyValue("eventId", id)
                .addKeyValue("withdrawn", withdrawn)
                .log("all admissions stored");
    }
}
