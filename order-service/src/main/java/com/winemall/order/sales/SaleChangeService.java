package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.sales.core.rules.LockedOffer;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.order.sales.core.shares.LockedShares;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.util.ArrayList;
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
/// and stores and announces the result with its orders and messages. It joins the current
/// transaction, if there is one.
@Component
public class SaleChangeService {

    private static final Logger log = LoggerFactory.getLogger(SaleChangeService.class);

    private final SaleRepository sales;
    private final SaleCache cache;
    private final SaleContextFactory contexts;
    private final OrderChangeService orderChanges;
    private final Outbox outbox;
    private final IdGenerator ids;
    private final Clock clock;

    SaleChangeService(
            SaleRepository sales,
            SaleCache cache,
            SaleContextFactory contexts,
            OrderChangeService orderChanges,
            Outbox outbox,
            IdGenerator ids,
            Clock clock) {
        this.sales = sales;
        this.cache = cache;
        this.contexts = contexts;
        this.orderChanges = orderChanges;
        this.outbox = outbox;
        this.ids = ids;
        this.clock = clock;
    }

    /// Stores a new offer, and requests its units from product-service.
    ///
    /// @param plans the plans, one per item
    @Transactional
    public Offer schedule(
            SaleKind kind, List<SalePlan> plans, Function<SalePlan, Leftover> leftover) {
        var offerId = new SaleId(ids.next());
        List<Sale> items = new ArrayList<>();
        for (var plan : plans) {
            var id = items.isEmpty() ? offerId : new SaleId(ids.next());
            var item = new Sale.Item(offerId, items.size());
            items.add(Sale.planned(id, item, kind, plan, leftover.apply(plan), clock.instant()));
            log.atInfo()
                    .addKeyValue("saleId", id)
                    .addKeyValue("kind", kind)
                    .addKeyValue("productId", plan.productId())
                    .addKeyValue("quantity", plan.quantity())
                    .addKeyValue("startsAt", plan.startsAt())
                    .log("sale scheduled");
        }
        return apply(new Offer(items), offer -> offer.items().forEach(LockedSale::schedule));
    }

    /// @return empty if there is no such offer, or it was deleted
    @Transactional
    public <R> Optional<R> changeOffer(SaleId id, Function<LockedOffer, R> rule) {
        return lockUnlessDeleted(id).filter(it -> it.id().equals(id)).map(it -> decide(it, rule));
    }

    /// Locks the whole offer of an item.
    ///
    /// @return empty if there is no such item, or it was deleted
    @Transactional
    public <R> Optional<R> change(SaleId id, Function<LockedSale, R> rule) {
        return lockUnlessDeleted(id).map(it -> decide(it, offer -> rule.apply(offer.item(id))));
    }

    private Optional<Offer> lockUnlessDeleted(SaleId item) {
        return sales.lock(Set.of(item)).stream()
                .filter(it -> it.first().deletedAt() == null)
                .findAny();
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
                .filter(it -> it.first().deletedAt() == null)
                .map(offer -> {
                    var shares =
                            new LockedShares(
                                    offer,
                                    item -> sales.balancesOf(item, customers),
                                    contexts.create());
                    var result = rules.apply(shares);
                    place(offer.items().stream().map(shares::effectsOf).toList());
                    offer.items().forEach(item -> store(item, shares.effectsOf(item)));
                    return result;
                });
    }

    /// Applies product-service's replies. A duplicate has no effect.
    @Transactional
    public void apply(List<AllotmentReply> replies) {
        // All sales are locked first, in the order of their ids, to avoid deadlocks. Each is then
        // read again for its reply, because an earlier reply may have changed it.
        sales.lock(replies.stream().map(AllotmentReply::saleId).collect(Collectors.toSet()));
        replies.forEach(this::apply);
    }

    private void apply(AllotmentReply reply) {
        var offer = lock(reply.saleId());
        var sale = offer.item(reply.saleId());
        boolean isApplied = decide(offer, it -> it.item(sale.id()).allotment().apply(reply));
        log.atInfo()
                .addKeyValue("saleId", sale.id())
                .addKeyValue("reply", reply)
                .log(isApplied ? "allotment reply applied" : "stale allotment reply ignored");
        var targetRelease = sale.leftover().itemId();
        if (isApplied
                && targetRelease != null
                && reply instanceof AllotmentReply.AllotmentReturned returned
                && returned.quantity() > 0
                && returned.targetReleaseUnits() != null) {
            takeTransfer(targetRelease, returned.targetReleaseUnits());
        }
    }

    /// Raises the quantity of a release after product-service has moved an allocation's leftover
    /// units to it. If the release cannot grow, the units go back to the stock when it ends.
    ///
    /// @param granted the cumulative units granted to the release
    private void takeTransfer(SaleId item, int granted) {
        var offer = lock(item);
        var release = offer.item(item);
        int units = granted - release.shrinkage().units();
        if (release.plan().quantity() < units
                && decide(
                                offer,
                                it ->
                                        it.item(item)
                                                .planning()
                                                .replan(release.plan().withQuantity(units)))
                        .isPresent()) {
            log.atWarn()
                    .addKeyValue("saleId", release.id())
                    .addKeyValue("status", release.status())
                    .addKeyValue("units", units)
                    .log("release did not take the leftover units of an allocation");
        }
    }

    /// This also works for a sale that was deleted.
    @Transactional
    public void resendRequest(SaleId id) {
        apply(lock(id), offer -> offer.item(id).allotment().resendRequest());
    }

    /// Locks a release before its pool is locked to be settled.
    @Transactional
    public void beforeSettling(SaleId release) {
        lock(release);
    }

    @Transactional
    public void admissionsStored(SaleId release) {
        apply(lock(release), offer -> offer.item(release).closing().admissionsStored());
    }

    /// Takes the next step of one sale that is due, in the caller's transaction.
    ///
    /// @return the number of sales handled, 0 or 1
    public int handleNextDue() {
        var due = sales.lockDue(clock.instant());
        due.ifPresent(offer -> apply(offer, LockedOffer::handleDue));
        return due.isPresent() ? 1 : 0;
    }

    private Offer lock(SaleId item) {
        return sales.lock(Set.of(item)).stream()
                .findAny()
                .orElseThrow(() -> new IllegalStateException("no sale " + item));
    }

    private Offer apply(Offer before, Consumer<LockedOffer> rule) {
        return decide(
                before,
                locked -> {
                    rule.accept(locked);
                    return locked.current();
                });
    }

    /// The orders of all items are stored before the other effects, which may name them.
    private <R> R decide(Offer before, Function<LockedOffer, R> rule) {
        var locked = new LockedOffer(before, sales::recordsOf, contexts.create());
        var result = rule.apply(locked);
        locked.finish();
        var items = locked.toStore();
        for (var item : items) {
            storeRow(item.stored(), item.current());
            item.allotment().promise().ifPresent(item.effects().commands()::add);
        }
        if (items.stream().anyMatch(SaleChangeService::outdatesCache)) {
            cache.publishChange(before.id());
        }
        place(items.stream().map(LockedSale::effects).toList());
        items.forEach(this::cancelOrders);
        items.forEach(item -> store(item.current(), item.effects()));
        return result;
    }

    private static boolean outdatesCache(LockedSale item) {
        return !item.current().withoutDueTime().equals(item.stored().withoutDueTime());
    }

    private void cancelOrders(LockedSale item) {
        var cancelled = item.effects().cancelledOrders();
        if (!cancelled.isEmpty()) {
            orderChanges.changeAll(
                    cancelled, batch -> batch.all().forEach(item.cancelling()::applyTo));
        }
    }

    private void storeRow(Sale before, Sale after) {
        if (!after.equals(before)) {
            sales.store(after);
        }
        if (after.status() != before.status()) {
            log.atInfo()
                    .addKeyValue("saleId", after.id())
                    .addKeyValue("from", before.status())
                    .addKeyValue("to", after.status())
                    .log("sale status changed");
        }
    }

    private void place(List<SaleEffects> effects) {
        var placed = effects.stream().flatMap(it -> it.placedOrders().stream()).toList();
        if (!placed.isEmpty()) {
            orderChanges.insertWithOutboxEvents(placed);
        }
    }

    private void store(Sale sale, SaleEffects effects) {
        sales.store(sale.id(), effects);
        outbox.add(
                Stream.concat(
                                effects.commands().stream().map(SaleChangeService::outgoing),
                                effects.notices().stream().map(SaleChangeService::outgoing))
                        .toList());
    }

    private static Outgoing outgoing(AllotmentCommand command) {
        return Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command);
    }

    /// Creates the message for a notice. Its id is derived from the notice, so a duplicate notice
    /// has the same id.
    public static Outgoing outgoing(SaleNotice notice) {
        var id =
                "%s/%s/%d/%s"
                        .formatted(
                                notice.saleId(),
                                notice.customerId(),
                                notice.ticket(),
                                Topic.nameOf(notice.getClass()));
        return Outgoing.to(Topics.ORDER_NOTICES, id, notice);
    }
}
