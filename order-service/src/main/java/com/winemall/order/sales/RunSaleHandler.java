package com.winemall.order.sales;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.upkeep.Pools;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.LockedSale;
import com.winemall.order.sales.core.Refusal;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.order.sales.core.SaleStatus;
import com.winemall.order.sales.core.SaleTimes;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Carries out an operator's commands to a sale, and waits a few seconds for product-service where
/// its answer matters. Each command returns empty if there is no such sale.
@Component
public class RunSaleHandler {

    private static final Logger log = LoggerFactory.getLogger(RunSaleHandler.class);

    /// The reason that is stored when an operator pauses a pool. The reconciler pauses pools for
    /// other reasons.
    private static final String BY_OPERATOR = "OPERATOR";

    /// How long planning and changing wait for product-service. The gateway waits longer.
    private static final Duration STOCK_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SaleChanges changes;
    private final Sales sales;
    private final Pools pools;
    private final SaleTimes times;
    private final Clock clock;

    RunSaleHandler(SaleChanges changes, Sales sales, Pools pools, SaleTimes times, Clock clock) {
        this.changes = changes;
        this.sales = sales;
        this.pools = pools;
        this.times = times;
        this.clock = clock;
    }

    /// Waits until product-service has answered the sale's request for units. Call it after the
    /// commit.
    ///
    /// @return the sale after the answer, or after the timeout
    public Sale awaitUnits(SaleId id) {
        return await(id, sale -> !sale.awaitsUnits(), STOCK_TIMEOUT);
    }

    /// Changes the plan of a sale.
    ///
    /// @param change makes the new plan from the locked sale; if it throws, nothing changes
    public Optional<Outcome> replan(SaleId id, Function<Sale, SalePlan> change) {
        return command(id, "sale changed", replanning(change))
                .map(outcome ->
                        outcome instanceof Outcome.Done(var sale)
                                ? onceAnswered(sale, change)
                                : outcome);
    }

    /// A sale that is over refuses each change because of its status, even one that is invalid,
    /// too.
    private static Function<LockedSale, Optional<Refusal>> replanning(
            Function<Sale, SalePlan> change) {
        return locked ->
                locked.planning()
                        .replan(
                                locked.isOver()
                                        ? locked.current().plan()
                                        : change.apply(locked.current()));
    }

    /// Waits for product-service's answer to a change. If the change asked for more units, it is
    /// applied again once they have arrived.
    private Outcome onceAnswered(Sale asking, Function<Sale, SalePlan> change) {
        if (asking.growsTo() == null) {
            return new Outcome.Done(awaitUnits(asking.id()));
        }
        int wanted = change.apply(asking).quantity();
        var sale =
                await(
                        asking.id(),
                        it -> it.growsTo() == null || it.plan().quantity() >= wanted,
                        STOCK_TIMEOUT);
        if (sale.plan().quantity() >= wanted || sale.status().isOver()) {
            return command(sale.id(), "sale grown", replanning(change)).orElseThrow();
        }
        return withoutUnits(sale);
    }

    /// Opens a sale before its planned start, and waits until it is open.
    public Optional<Outcome> open(SaleId id) {
        return command(id, "sale opened by an operator", LockedSale::open)
                .map(outcome ->
                        outcome instanceof Outcome.Done
                                ? opening(
                                        await(
                                                id,
                                                it -> !(opening(it) instanceof Outcome.NoAnswer),
                                                times.openTimeout()))
                                : outcome);
    }

    private Outcome opening(Sale sale) {
        if (sale.status().isOver()) {
            return new Outcome.Refused(sale, new Refusal.WrongStatus("The sale has ended"));
        }
        if (sale.status() != SaleStatus.OPEN) {
            return withoutUnits(sale);
        }
        return clock.instant().isBefore(sale.opensAt())
                ? new Outcome.NoAnswer()
                : new Outcome.Done(sale);
    }

    private static Outcome withoutUnits(Sale sale) {
        var available = sale.available();
        return available == null || sale.awaitsUnits()
                ? new Outcome.NoAnswer()
                : new Outcome.NotEnoughStock(available);
    }

    public Optional<Outcome> close(SaleId id) {
        return command(
                id,
                "sale closed by an operator",
                locked -> {
                    locked.close();
                    return Optional.empty();
                });
    }

    /// Cancels a sale, and returns as soon as the sale is closed. The timer cancels its orders
    /// afterwards.
    ///
    /// @param message the merchant's words to the customers
    public Optional<Outcome> cancel(SaleId id, String message) {
        return command(
                id,
                "sale cancelled",
                locked -> {
                    locked.cancelling().cancel(message);
                    return Optional.empty();
                });
    }

    /// Does not wait for product-service, whose stock follows within moments.
    public Optional<Outcome> writeOff(SaleId id, int units, String reason) {
        return command(
                id,
                "units of a sale written off",
                locked -> locked.planning().writeOff(units, reason));
    }

    public Optional<Outcome> delete(SaleId id, String staff) {
        return command(id, "sale deleted", locked -> locked.cancelling().delete(staff));
    }

    public Optional<Outcome> choose(SaleId id, Leftover leftover) {
        return command(id, "leftover chosen", locked -> locked.closing().choose(leftover));
    }

    /// Stops admitting customers to a release. Its entries and its queue stay as they are.
    public Optional<Outcome> pause(SaleId release) {
        return whileOpen(release, "release paused", pool -> pools.pause(pool, BY_OPERATOR));
    }

    public Optional<Outcome> resume(SaleId release) {
        return whileOpen(release, "release resumed", pools::resume);
    }

    /// The pool is changed outside a transaction, so that Redis has changed when this returns. If
    /// the release ends meanwhile, its pool stays closed.
    private Optional<Outcome> whileOpen(SaleId id, String fact, Consumer<UUID> command) {
        return changes.change(id, LockedSale::current)
                .filter(Sale::isRelease)
                .map(release -> {
                    if (release.status() != SaleStatus.OPEN) {
                        return new Outcome.Refused(
                                release,
                                new Refusal.WrongStatus(
                                        "Only an open release can be paused and resumed"));
                    }
                    command.accept(id.value());
                    log.atInfo().addKeyValue("saleId", id).log(fact);
                    return new Outcome.Done(release);
                });
    }

    /// @param fact is logged unless the rule refuses
    private Optional<Outcome> command(
            SaleId id, String fact, Function<LockedSale, Optional<Refusal>> rule) {
        Optional<Outcome> outcome =
                changes.change(
                        id,
                        locked -> {
                            var refusal = rule.apply(locked);
                            return refusal.isPresent()
                                    ? new Outcome.Refused(locked.current(), refusal.get())
                                    : new Outcome.Done(locked.current());
                        });
        if (outcome.orElse(null) instanceof Outcome.Done) {
            log.atInfo().addKeyValue("saleId", id).log(fact);
        }
        return outcome;
    }

    private Sale await(SaleId id, Predicate<Sale> wanted, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var sale = sales.find(id).orElseThrow();
        while (!wanted.test(sale)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            sale = sales.find(id).orElseThrow();
        }
        return sale;
    }

    /// The result of an operator's command.
    public sealed interface Outcome {

        /// The sale is in the requested state. It may already have been in that state before the
        /// command.
        record Done(Sale sale) implements Outcome {}

        record Refused(Sale sale, Refusal why) implements Outcome {}

        /// @param available the units that the sale could have in all
        record NotEnoughStock(int available) implements Outcome {}

        /// product-service has not answered yet. The sale opens or grows when it does.
        record NoAnswer() implements Outcome {}
    }
}
