package com.winemall.order.sales;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Topic;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.PackSizes;
import com.winemall.order.orders.PlaceOrderHandler;
import com.winemall.order.orders.ShopCalendar;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.LockedOffer;
import com.winemall.order.sales.core.LockedSale;
import com.winemall.order.sales.core.LockedShare;
import com.winemall.order.sales.core.LockedShares;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.ReleasePools;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.SaleContext;
import com.winemall.order.sales.core.SaleEffects;
import com.winemall.order.sales.core.SaleKind;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.order.sales.core.SaleTimes;
import com.winemall.starter.FreshIds;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.outbox.Outbox;
import com.winemall.starter.timer.DueRows;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The one way to change sales: locks a sale or some of its shares, lets a rule of the core decide,
/// and stores and announces the result with its orders and messages. It joins the transaction under
/// way, if there is one. It is also the timer of sales.
@Component
public class SaleChanges implements DueRows {

    private static final Logger log = LoggerFactory.getLogger(SaleChanges.class);

    private final Sales sales;
    private final SaleCache cache;
    private final ReleasePools pools;
    private final OrderBatches orders;
    private final PlaceOrderHandler placing;
    private final PackSizes packSizes;
    private final Outbox outbox;
    private final SaleTimes times;
    private final OrderTimes orderTimes;
    private final ShopCalendar calendar;
    private final FreshIds ids;
    private final Clock clock;

    SaleChanges(
            Sales sales,
            SaleCache cache,
            ReleasePools pools,
            OrderBatches orders,
            PlaceOrderHandler placing,
            PackSizes packSizes,
            Outbox outbox,
            SaleTimes times,
            OrderTimes orderTimes,
            ShopCalendar calendar,
            FreshIds ids,
            Clock clock) {
        this.sales = sales;
        this.cache = cache;
        this.pools = pools;
        this.orders = orders;
        this.placing = placing;
        this.packSizes = packSizes;
        this.outbox = outbox;
        this.times = times;
        this.orderTimes = orderTimes;
        this.calendar = calendar;
        this.ids = ids;
        this.clock = clock;
    }

    /// Stores a new sale, and asks product-service for its units.
    @Transactional
    public Sale schedule(SaleKind kind, SalePlan plan, Leftover leftover) {
        var planned = Sale.planned(new SaleId(ids.next()), kind, plan, leftover, clock.instant());
        log.atInfo()
                .addKeyValue("saleId", planned.id())
                .addKeyValue("kind", kind)
                .addKeyValue("productId", plan.productId())
                .addKeyValue("quantity", plan.quantity())
                .addKeyValue("startsAt", plan.startsAt())
                .log("sale scheduled");
        return apply(planned, LockedSale::schedule);
    }

    /// @return empty if there is no such sale, or it was deleted
    @Transactional
    public <R> Optional<R> change(SaleId id, Function<LockedSale, R> rule) {
        return sales.lock(Set.of(id)).stream()
                .filter(it -> it.deletedAt() == null)
                .findAny()
                .map(it -> decide(it, rule));
    }

    /// @return empty if there is no such sale, or it was deleted
    @Transactional
    public <R> Optional<R> changeShare(
            SaleId id, CustomerId customer, Function<LockedShare, R> rule) {
        return changeShares(id, Set.of(customer), shares -> rule.apply(shares.of(customer)));
    }

    /// @return empty if there is no such sale, or it was deleted
    @Transactional
    public <R> Optional<R> changeShares(
            SaleId id, Set<CustomerId> customers, Function<LockedShares, R> rules) {
        return sales.lockShares(id, customers)
                .filter(it -> it.deletedAt() == null)
                .map(sale -> {
                    var shares = new LockedShares(sale, sales.holdingsOf(id, customers), context());
                    var result = rules.apply(shares);
                    store(sale, shares.effects());
                    return result;
                });
    }

    /// Applies product-service's replies. A repeated one has no effect.
    @Transactional
    public void apply(List<AllotmentReply> replies) {
        // All sales are locked first, in the order of their ids, to avoid deadlocks. Each is then
        // read again for its reply, because an earlier reply may have changed it.
        sales.lock(replies.stream().map(AllotmentReply::saleId).collect(Collectors.toSet()));
        replies.forEach(this::apply);
    }

    private void apply(AllotmentReply reply) {
        var sale = lock(reply.saleId());
        boolean isApplied = decide(sale, locked -> locked.allotment().apply(reply));
        log.atInfo()
                .addKeyValue("saleId", sale.id())
                .addKeyValue("reply", reply)
                .log(isApplied ? "allotment reply applied" : "stale allotment reply ignored");
        var transferTo = sale.leftover().releaseId();
        if (isApplied
                && transferTo != null
                && reply instanceof AllotmentReply.AllotmentReturned returned
                && returned.quantity() > 0
                && returned.unitsOfHeir() != null) {
            takeTransfer(lock(transferTo), returned.unitsOfHeir());
        }
    }

    /// Raises the quantity of a release after product-service has moved the rest of an allocation
    /// to it. If the release cannot grow, the units go back to the stock when it ends.
    ///
    /// @param granted all units that the release has ever got
    private void takeTransfer(Sale release, int granted) {
        int units = granted - release.shrinkage().units();
        if (release.plan().quantity() < units
                && decide(release, it -> it.planning().replan(release.plan().withQuantity(units)))
                        .isPresent()) {
            log.atWarn()
                    .addKeyValue("saleId", release.id())
                    .addKeyValue("status", release.status())
                    .addKeyValue("units", units)
                    .log("release did not take the rest of an allocation");
        }
    }

    /// This also works for a sale that was deleted.
    @Transactional
    public void repeatRequest(SaleId id) {
        apply(lock(id), locked -> locked.allotment().repeatRequest());
    }

    /// Locks a release before its pool is locked to be settled.
    @Transactional
    public void beforeSettling(SaleId release) {
        lock(release);
    }

    @Transactional
    public void admissionsStored(SaleId release) {
        apply(lock(release), locked -> locked.closing().admissionsStored());
    }

    @Override
    public String timerName() {
        return "sales";
    }

    /// Each transaction handles one sale, because a sale may place thousands of orders. It also
    /// locks their customers, and the locks are taken in a consistent order only within one sale.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public int handleDue(int max) {
        var due = sales.lockDue(clock.instant(), max);
        due.forEach(sale -> apply(sale, LockedSale::handleDue));
        return due.size();
    }

    private Sale lock(SaleId id) {
        return sales.lock(Set.of(id)).stream()
                .findAny()
                .orElseThrow(() -> new IllegalStateException("no sale " + id));
    }

    private Sale apply(Sale before, Consumer<LockedSale> rule) {
        return decide(
                before,
                locked -> {
                    rule.accept(locked);
                    return locked.current();
                });
    }

    private <R> R decide(Sale before, Function<LockedSale, R> rule) {
        var locked =
                new LockedOffer(new Offer(List.of(before)), sales::recordsOf, context()).first();
        var result = rule.apply(locked);
        var after = locked.current();
        if (!after.equals(before)) {
            sales.store(after);
        }
        locked.allotment().promise().ifPresent(locked.effects().commands()::add);
        store(after, locked.effects());
        if (!after.withoutDueTime().equals(before.withoutDueTime())) {
            cache.announce(after.id());
        }
        if (after.status() != before.status()) {
            log.atInfo()
                    .addKeyValue("saleId", after.id())
                    .addKeyValue("from", before.status())
                    .addKeyValue("to", after.status())
                    .log("sale status changed");
        }
        return result;
    }

    private SaleContext context() {
        return new SaleContext(
                clock.instant(),
                ids::next,
                times,
                orderTimes,
                pools,
                placing::unitsAllowed,
                packSizes::of,
                calendar.closedDays());
    }

    private void store(Sale sale, SaleEffects effects) {
        if (!effects.placedOrders().isEmpty()) {
            orders.place(effects.placedOrders());
        }
        if (!effects.cancelledOrders().isEmpty()) {
            var why = new Order.Cancellation(CancelReason.OPERATOR, sale.cancellationMessage());
            orders.changeAll(
                    effects.cancelledOrders(),
                    batch -> batch.all().forEach(order -> order.cancel(why)));
        }
        sales.store(sale.id(), effects);
        outbox.add(
                Stream.concat(
                                effects.commands().stream().map(SaleChanges::outgoing),
                                effects.notices().stream().map(SaleChanges::outgoing))
                        .toList());
    }

    private static Outgoing outgoing(AllotmentCommand command) {
        return Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command);
    }

    /// Creates the message for a notice. Its id is derived from the notice, so a repeated notice
    /// has the same id.
    public static Outgoing outgoing(QueueEvent notice) {
        var id =
                "%s/%s/%d/%s"
                        .formatted(
                                notice.saleId(),
                                notice.customerId(),
                                notice.ticket(),
                                Topic.nameOf(notice.getClass()));
        return Outgoing.to(Topics.ORDER_QUEUES, id, notice);
    }
}
