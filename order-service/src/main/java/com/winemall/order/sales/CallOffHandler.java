package com.winemall.order.sales;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.QueueEvent.EventCalledOff;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.OrderBatches;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.outbox.Outbox;
import com.winemall.starter.timer.DueRows;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Calls a sale event off. The request closes it and stores a [CallOff]; the timer then cancels its
/// orders and tells its customers, a part in each transaction, so that any instance continues after
/// a crash. Refunds and stock follow as for any cancelled order.
@Component
public class CallOffHandler implements DueRows {

    private static final Logger log = LoggerFactory.getLogger(CallOffHandler.class);

    private static final int ORDERS_PER_STEP = 100;
    private static final int CUSTOMERS_PER_STEP = 500;

    private final SaleEvents events;
    private final CallOffs callOffs;
    private final RunEventHandler running;
    private final OrderBatches batches;
    private final Outbox outbox;
    private final EventTimes times;
    private final Clock clock;

    CallOffHandler(
            SaleEvents events,
            CallOffs callOffs,
            RunEventHandler running,
            OrderBatches batches,
            Outbox outbox,
            EventTimes times,
            Clock clock) {
        this.events = events;
        this.callOffs = callOffs;
        this.running = running;
        this.batches = batches;
        this.outbox = outbox;
        this.times = times;
        this.clock = clock;
    }

    /// Possible in every status. Asked again, it cancels what can be cancelled by then, and tells
    /// no customer twice.
    ///
    /// @return empty if there is no such event
    @Transactional
    public Optional<RunEventHandler.Outcome> handle(EventId id, String message) {
        var closed = running.close(id);
        if (closed.isPresent()) {
            var now = clock.instant();
            callOffs.add(new CallOff(id, message, now, null, 0, now));
            log.atInfo().addKeyValue("eventId", id).log("event called off");
        }
        return closed;
    }

    @Override
    public String timerName() {
        return "call-offs";
    }

    /// One at a time: each locks many orders.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public int handleDue(int max) {
        var due = callOffs.lockDue(clock.instant(), max);
        due.forEach(callOff -> callOffs.update(step(callOff, clock.instant())));
        return due.size();
    }

    private CallOff step(CallOff callOff, Instant now) {
        var event = events.find(callOff.eventId()).orElseThrow();
        var later = now.plus(times.returnInterval());
        var orders = callOffs.cancellable(event.id(), ORDERS_PER_STEP);
        var cancellation = new Order.Cancellation(CancelReason.OPERATOR, callOff.message());
        batches.changeAll(
                orders, batch -> batch.all().forEach(order -> order.cancel(cancellation)));
        if (event.status() == EventStatus.CLOSING) {
            // Admissions may still become orders, for as long as Redis is down.
            return callOff.after(List.of(), orders.isEmpty() ? later : now);
        }

        var customers = callOffs.participants(event.id(), callOff.toldUntil(), CUSTOMERS_PER_STEP);
        outbox.add(customers.stream().map(customer -> notice(event, callOff, customer)).toList());

        if (!orders.isEmpty() || !customers.isEmpty()) {
            return callOff.after(customers, now);
        }
        // An order that is being paid is cancelled when its payment has ended.
        return callOff.after(customers, callOffs.progress(event.id()).open() > 0 ? later : null);
    }

    private static Outgoing notice(SaleEvent event, CallOff callOff, CustomerId customer) {
        return Outgoing.to(
                Topics.ORDER_QUEUES,
                event.id() + "/" + customer + "/EventCalledOff",
                new EventCalledOff(
                        event.id(),
                        customer,
                        0,
                        event.plan().name(),
                        callOff.message(),
                        callOff.requestedAt()));
    }
}
