package com.winemall.order.sales;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.sales.core.rules.LockedOffer;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
/// its reply matters. Each command returns empty if there is no such sale.
@Component
public class RunSaleHandler {

    private static final Logger log = LoggerFactory.getLogger(RunSaleHandler.class);

    /// The reason that is stored when an operator pauses a pool. The reconciler pauses pools for
    /// other reasons.
    private static final String BY_OPERATOR = "OPERATOR";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SaleChangeService saleChanges;
    private final SaleRepository sales;
    private final PoolService pools;
    private final ResponseTimeoutPolicy timeouts;
    private final Clock clock;

    RunSaleHandler(
            SaleChangeService saleChanges,
            SaleRepository sales,
            PoolService pools,
            ResponseTimeoutPolicy timeouts,
            Clock clock) {
        this.saleChanges = saleChanges;
        this.sales = sales;
        this.pools = pools;
        this.timeouts = timeouts;
        this.clock = clock;
    }

    /// Waits until product-service has replied to the sale's request for units. Call it after the
    /// commit.
    ///
    /// @return the sale after the reply, or after the timeout
    public Offer awaitUnits(SaleId id) {
        return await(id, sale -> !sale.awaitsUnits(), timeouts.units());
    }

    /// Changes the plan of an offer. A change that requests more units is applied again once they
    /// have arrived. An offer that is over rejects each change because of its status, even one that
    /// is invalid, too.
    ///
    /// @param change the function that derives all item plans from the locked offer; if it throws,
    ///   nothing changes
    /// @param leftover the function that supplies the leftover destination for an item whose wine
    ///   changes
    public Optional<Outcome> replan(
            SaleId id,
            Function<Offer, List<SalePlan>> change,
            Function<SalePlan, Leftover> leftover,
            String staff) {
        Map<SaleId, Integer> requested = new HashMap<>();
        Function<LockedOffer, Optional<SaleRejection>> rule =
                locked -> {
                    var plans =
                            locked.items().stream().allMatch(LockedSale::isOver)
                                    ? locked.current().items().stream().map(Sale::plan).toList()
                                    : change.apply(locked.current());
                    var rejection = locked.rules().replan(plans, leftover, staff);
                    locked.current().items().stream()
                            .filter(it -> rejection.isEmpty() && it.growsTo() != null)
                            .forEach(it ->
                                    requested.put(
                                            it.id(), plans.get(it.item().position()).quantity()));
                    return rejection;
                };
        return offerCommand(id, "sale changed", rule)
                .map(it -> it instanceof Outcome.Done ? awaitGrowth(id, requested, rule) : it);
    }

    /// @param requested the quantities of the items that have requested more units
    private Outcome awaitGrowth(
            SaleId id,
            Map<SaleId, Integer> requested,
            Function<LockedOffer, Optional<SaleRejection>> rule) {
        if (requested.isEmpty()) {
            return new Outcome.Done(awaitUnits(id).leading());
        }
        Predicate<Sale> hasGrown = it -> it.plan().quantity() >= requested.getOrDefault(it.id(), 0);
        return await(id, hasGrown.or(it -> it.growsTo() == null), timeouts.units()).items().stream()
                .filter(it -> !hasGrown.test(it) && !it.status().isOver())
                .findFirst()
                .map(RunSaleHandler::withoutUnits)
                .orElseGet(() -> offerCommand(id, "sale grown", rule).orElseThrow());
    }

    /// Opens an offer before its planned start, and waits until each item is open or lacks units.
    ///
    /// @param check gets the leading item of the locked offer; if it throws, nothing changes
    public Optional<Outcome> open(SaleId id, Consumer<Sale> check) {
        Predicate<Sale> isDecided = it -> !(opening(it) instanceof Outcome.ReplyPending);
        return offerCommand(
                        id,
                        "sale opened by an operator",
                        locked -> {
                            check.accept(locked.current().leading());
                            return locked.rules().open();
                        })
                .map(outcome ->
                        outcome instanceof Outcome.Done
                                ? opening(await(id, isDecided, timeouts.opening()).leading())
                                : outcome);
    }

    private Outcome opening(Sale sale) {
        if (sale.status().isOver()) {
            return new Outcome.Rejected(sale, new SaleRejection.WrongStatus("The sale has ended"));
        }
        if (sale.status() != SaleStatus.OPEN) {
            return withoutUnits(sale);
        }
        return clock.instant().isBefore(sale.opensAt())
                ? new Outcome.ReplyPending()
                : new Outcome.Done(sale);
    }

    private static Outcome withoutUnits(Sale sale) {
        var available = sale.available();
        return available == null || sale.awaitsUnits()
                ? new Outcome.ReplyPending()
                : new Outcome.NotEnoughStock(available);
    }

    public Optional<Outcome> close(SaleId id) {
        return offerCommand(id, "sale closed by an operator", locked -> locked.rules().close());
    }

    /// Cancels a sale, and returns as soon as the sale is closed. The polling job cancels its
    /// orders afterwards.
    ///
    /// @param message the merchant's message to the customers
    public Optional<Outcome> cancel(SaleId id, String message) {
        return offerCommand(
                id,
                "sale cancelled",
                locked -> {
                    locked.rules().cancel(message);
                    return Optional.empty();
                });
    }

    /// Cancels one wine of an offer in the same way.
    public Optional<Outcome> cancel(SaleId id, ProductId wine, String message) {
        return offerCommand(
                id,
                "wine of a sale cancelled",
                locked -> {
                    var item = locked.current().item(wine);
                    item.ifPresent(it -> locked.rules().cancel(it.id(), message));
                    return item.isPresent()
                            ? Optional.empty()
                            : Optional.of(
                                    new SaleRejection.WrongStatus(
                                            "The wine has just left the sale"));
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
        return offerCommand(id, "sale deleted", locked -> locked.rules().delete(staff));
    }

    public Optional<Outcome> choose(SaleId id, Leftover leftover) {
        return command(id, "leftover chosen", locked -> locked.closing().choose(leftover));
    }

    /// Stops admitting customers to a release. Its entries and its waitlist stay as they are.
    public Optional<Outcome> pause(SaleId release) {
        return whileOpen(release, "release paused", pool -> pools.pause(pool, BY_OPERATOR));
    }

    public Optional<Outcome> resume(SaleId release) {
        return whileOpen(release, "release resumed", pools::resume);
    }

    /// The pool is changed outside a transaction, so that Redis has changed when this returns. If
    /// the release ends meanwhile, its pool stays closed.
    private Optional<Outcome> whileOpen(SaleId id, String logMessage, Consumer<UUID> command) {
        return saleChanges
                .changeOffer(id, locked -> locked.current().leading())
                .filter(Sale::isRelease)
                .map(release -> {
                    if (release.status() != SaleStatus.OPEN) {
                        return new Outcome.Rejected(
                                release,
                                new SaleRejection.WrongStatus(
                                        "Only an open release can be paused and resumed"));
                    }
                    command.accept(id.value());
                    log.atInfo().addKeyValue("saleId", id).log(logMessage);
                    return new Outcome.Done(release);
                });
    }

    /// @param logMessage the message to log unless the rule rejects the command
    private Optional<Outcome> command(
            SaleId id, String logMessage, Function<LockedSale, Optional<SaleRejection>> rule) {
        Optional<Outcome> outcome =
                saleChanges.change(
                        id,
                        locked -> {
                            var rejection = rule.apply(locked);
                            return rejection.isPresent()
                                    ? new Outcome.Rejected(locked.current(), rejection.get())
                                    : new Outcome.Done(locked.current());
                        });
        if (outcome.orElse(null) instanceof Outcome.Done) {
            log.atInfo().addKeyValue("saleId", id).log(logMessage);
        }
        return outcome;
    }

    /// Changes all items or none.
    private Optional<Outcome> offerCommand(
            SaleId id, String logMessage, Function<LockedOffer, Optional<SaleRejection>> rule) {
        try {
            Optional<Outcome> outcome =
                    saleChanges.changeOffer(
                            id,
                            locked -> {
                                var before = locked.current().leading();
                                var rejection = rule.apply(locked);
                                if (rejection.isPresent()) {
                                    throw new RejectedException(
                                            new Outcome.Rejected(before, rejection.get()));
                                }
                                return new Outcome.Done(locked.current().leading());
                            });
            outcome.ifPresent(_ -> log.atInfo().addKeyValue("saleId", id).log(logMessage));
            return outcome;
        } catch (RejectedException e) {
            return Optional.of(e.outcome);
        }
    }

    /// Rolls back what the items before the rejecting one have done to the pool.
    private static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Outcome outcome;

        RejectedException(Outcome outcome) {
            this.outcome = outcome;
        }
    }

    /// Waits until all items of the offer meet the condition.
    private Offer await(SaleId id, Predicate<Sale> condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var offer = sales.findOffer(id).orElseThrow();
        while (!offer.items().stream().allMatch(condition)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            offer = sales.findOffer(id).orElseThrow();
        }
        return offer;
    }

    /// The result of an operator's command.
    public sealed interface Outcome {

        /// The sale is in the requested state. It may already have been in that state before the
        /// command.
        record Done(Sale sale) implements Outcome {}

        record Rejected(Sale sale, SaleRejection rejection) implements Outcome {}

        /// @param available the units that the sale could have in all
        record NotEnoughStock(int available) implements Outcome {}

        /// product-service has not replied yet. The sale opens or grows when it does.
        record ReplyPending() implements Outcome {}
    }
}
