package com.winemall.order.sales;

import com.winemall.contracts.EventId;
import com.winemall.firstcome.Lotteries;
import com.winemall.firstcome.PoolState;
import com.winemall.firstcome.Pools;
import com.winemall.starter.FreshIds;
import com.winemall.starter.outbox.Outbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Schedules, changes, opens, pauses, resumes and closes sale events when an operator asks for it.
/// Commands for an event return empty if there is no such event.
@Component
public class RunEventHandler {

    private static final Logger log = LoggerFactory.getLogger(RunEventHandler.class);

    /// Pause reason; the reconciler has others.
    private static final String BY_OPERATOR = "OPERATOR";

    /// How long planning and changing wait for product-service; less than the gateway waits.
    private static final Duration STOCK_TIMEOUT = Duration.ofSeconds(2);

    private final SaleEvents events;
    private final EventCache cache;
    private final Pools pools;
    private final Lotteries lotteries;
    private final Outbox outbox;
    private final EventTimes times;
    private final TransactionOperations transaction;
    private final FreshIds ids;
    private final Clock clock;

    RunEventHandler(
            SaleEvents events,
            EventCache cache,
            Pools pools,
            Lotteries lotteries,
            Outbox outbox,
            EventTimes times,
            TransactionOperations transaction,
            FreshIds ids,
            Clock clock) {
        this.events = events;
        this.cache = cache;
        this.pools = pools;
        this.lotteries = lotteries;
        this.outbox = outbox;
        this.times = times;
        this.transaction = transaction;
        this.ids = ids;
        this.clock = clock;
    }

    /// Plans an event and asks for its units, in the transaction under way.
    public SaleEvent schedule(EventPlan plan) {
        var event = SaleEvent.scheduled(new EventId(ids.next()), plan, times, clock.instant());
        events.store(List.of(event));
        lotteries.create(event.id().value());
        outbox.add(event.command());
        log.atInfo()
                .addKeyValue("eventId", event.id())
                .addKeyValue("productId", plan.productId())
                .addKeyValue("quantity", plan.quantity())
                .addKeyValue("startsAt", plan.startsAt())
                .log("event scheduled");
        return event;
    }

    /// Waits for product-service to set the units of a planned event aside. Call it after the
    /// commit.
    public SaleEvent awaitEarmark(EventId id) {
        return cache.await(
                id,
                event ->
                        switch (event.status()) {
                            case SCHEDULED -> event.available() != null;
                            case ALLOTTING -> false;
                            case OPEN, CLOSING, SETTLED, RETURNING, CLOSED -> true;
                        },
                STOCK_TIMEOUT);
    }

    /// Changes a plan. Once the units are allotted, seconds before the lottery, only the end and
    /// the payment window can change, and the quantity can grow: customers have seen the rest.
    ///
    /// @param change of the current plan; if it throws, the event stays as it is
    public Optional<Outcome> change(EventId id, UnaryOperator<EventPlan> change) {
        return transaction
                .execute(_ -> events.lockUndeleted(id).map(event -> change(event, change)))
                .map(outcome ->
                        switch (outcome) {
                            case Outcome.Done _ -> new Outcome.Done(awaitEarmark(id));
                            case Outcome.NoAnswer(var growing) -> changeOnceGrown(growing, change);
                            case Outcome.WrongStatus _, Outcome.NotEnoughStock _ -> outcome;
                        });
    }

    /// The rest of a change waits for the units, so that a refused change has no effect.
    private Outcome changeOnceGrown(SaleEvent growing, UnaryOperator<EventPlan> change) {
        int wanted = change.apply(growing.plan()).quantity();
        var event =
                cache.await(
                        growing.id(),
                        it ->
                                it.plan().quantity() >= wanted
                                        || it.available() != null
                                        || it.status().isOver(),
                        STOCK_TIMEOUT);
        if (event.plan().quantity() >= wanted || event.status().isOver()) {
            return change(event.id(), change).orElseThrow();
        }
        return event.available() == null
                ? new Outcome.NoAnswer(event)
                : new Outcome.NotEnoughStock(event, event.available());
    }

    private Outcome change(SaleEvent event, UnaryOperator<EventPlan> change) {
        var current = event.plan();
        if (event.status().isOver() || !clock.instant().isBefore(current.endsAt())) {
            return new Outcome.WrongStatus(event);
        }
        var plan = change.apply(current);
        if (event.status() == EventStatus.SCHEDULED) {
            var replanned = event.replanned(plan, times, clock.instant());
            outbox.add(replanned.command());
            return changed(replanned);
        }
        if (event.status() == EventStatus.OPEN
                && plan.quantity() > current.quantity()
                && plan.equals(current.adjustedTo(plan).withQuantity(plan.quantity()))) {
            var growing = store(event.growing());
            outbox.add(growing.commandToGrow(plan.quantity()));
            return new Outcome.NoAnswer(growing);
        }
        boolean isAdjustment = plan.equals(current.adjustedTo(plan));
        // The pool closes by itself, perhaps before the event does.
        return isAdjustment
                        && (event.status() != EventStatus.OPEN
                                || pools.closeAt(event.id().value(), plan.endsAt()))
                ? changed(event.adjustedTo(plan))
                : new Outcome.WrongStatus(event);
    }

    /// Raises the quantity to the units that product-service has for the event, in the transaction
    /// under way. If it cannot grow, they go back to the stock at its end.
    public void raiseTo(EventId id, int units) {
        var event = events.lock(id).orElseThrow();
        if (event.plan().quantity() < units
                && change(event, plan -> plan.withQuantity(units)) instanceof Outcome.WrongStatus) {
            log.atWarn()
                    .addKeyValue("eventId", id)
                    .addKeyValue("status", event.status())
                    .addKeyValue("units", units)
                    .log("event did not take the rest of an allocation");
        }
    }

    private Outcome changed(SaleEvent event) {
        log.atInfo()
                .addKeyValue("eventId", event.id())
                .addKeyValue("quantity", event.plan().quantity())
                .addKeyValue("startsAt", event.plan().startsAt())
                .addKeyValue("endsAt", event.plan().endsAt())
                .log("event changed");
        return new Outcome.Done(store(event));
    }

    /// Opens an event before its planned start, and waits for product-service's answer.
    public Optional<Outcome> open(EventId id) {
        return transaction
                .execute(_ -> events.lockUndeleted(id).map(this::begin))
                .map(started ->
                        started instanceof Outcome.NoAnswer
                                ? outcome(cache.await(id, this::isDecided, times.openTimeout()))
                                : started);
    }

    /// @return [Outcome.NoAnswer] if there is an answer to wait for
    private Outcome begin(SaleEvent event) {
        var now = clock.instant();
        if (event.status().isOver() || !now.isBefore(event.plan().endsAt())) {
            return new Outcome.WrongStatus(event);
        }
        if (event.status() != EventStatus.OPEN) {
            return openAsSoonAsPossible(event, now);
        }
        // Customers have been told until when they can enter the lottery.
        boolean isLotteryOpen = event.opensAt().isAfter(now.plus(times.allotmentLead()));
        return isLotteryOpen || isPaused(event)
                ? new Outcome.WrongStatus(event)
                : new Outcome.NoAnswer(event);
    }

    private boolean isPaused(SaleEvent event) {
        return pools.find(event.id().value())
                .filter(pool -> pool.state() == PoolState.PAUSED)
                .isPresent();
    }

    private Outcome openAsSoonAsPossible(SaleEvent event, Instant now) {
        var opening = event.openingNow(now);
        if (opening.status() == EventStatus.SCHEDULED) {
            opening = opening.allotting(times, now);
            outbox.add(opening.command());
            log.atInfo().addKeyValue("eventId", event.id()).log("event opened by an operator");
        }
        return new Outcome.NoAnswer(store(opening));
    }

    private boolean isDecided(SaleEvent event) {
        return !(outcome(event) instanceof Outcome.NoAnswer);
    }

    private Outcome outcome(SaleEvent event) {
        return switch (event.status()) {
            case ALLOTTING -> new Outcome.NoAnswer(event);
            case OPEN ->
                    clock.instant().isBefore(event.opensAt())
                            ? new Outcome.NoAnswer(event)
                            : new Outcome.Done(event);
            case SCHEDULED ->
                    event.available() == null
                            ? new Outcome.NoAnswer(event)
                            : new Outcome.NotEnoughStock(event, event.available());
            case CLOSING, SETTLED, RETURNING, CLOSED -> new Outcome.WrongStatus(event);
        };
    }

    /// Entries and the queue stay as they are.
    public Optional<Outcome> pause(EventId id) {
        return whileOpen(id, "event paused", pool -> pools.pause(pool, BY_OPERATOR));
    }

    public Optional<Outcome> resume(EventId id) {
        return whileOpen(id, "event resumed", pools::resume);
    }

    /// Outside a transaction, so that Redis has changed when this returns. If the event ends
    /// meanwhile, its pool stays closed.
    private Optional<Outcome> whileOpen(EventId id, String what, Consumer<UUID> command) {
        return transaction
                .execute(_ -> events.lockUndeleted(id))
                .map(event -> {
                    if (event.status() != EventStatus.OPEN) {
                        return new Outcome.WrongStatus(event);
                    }
                    command.accept(id.value());
                    log.atInfo().addKeyValue("eventId", id).log(what);
                    return new Outcome.Done(event);
                });
    }

    /// Admitted customers keep their orders; the remaining units go back once no order can take
    /// any.
    public Optional<Outcome> close(EventId id) {
        return transaction.execute(_ ->
                events.lockUndeleted(id)
                        .map(event -> {
                            if (event.status() == EventStatus.OPEN) {
                                pools.close(id.value());
                            }
                            var closed = store(close(event, clock.instant()));
                            return new Outcome.Done(closed);
                        }));
    }

    /// Closes an event that the caller has locked and will store.
    SaleEvent close(SaleEvent event, Instant now) {
        var closed = event.closed(times, now);
        // Also if it is closed already, which is how an operator frees units that it has kept.
        if (closed.status() == EventStatus.RETURNING || closed.status() == EventStatus.CLOSED) {
            outbox.add(closed.returning(times, now).command());
        }
        log.atInfo()
                .addKeyValue("eventId", event.id())
                .addKeyValue("from", event.status())
                .addKeyValue("to", closed.status())
                .log("event status changed");
        return closed;
    }

    private SaleEvent store(SaleEvent event) {
        events.store(List.of(event));
        cache.announce(List.of(event));
        return event;
    }

    /// The result of an operator's command to a sale event.
    public sealed interface Outcome {

        /// The event is as requested, and may have been before.
        record Done(SaleEvent event) implements Outcome {}

        /// The event's status does not allow the command.
        record WrongStatus(SaleEvent event) implements Outcome {}

        record NotEnoughStock(SaleEvent event, int available) implements Outcome {}

        /// product-service has not answered yet; the event opens or grows when it does.
        record NoAnswer(SaleEvent event) implements Outcome {}
    }
}
