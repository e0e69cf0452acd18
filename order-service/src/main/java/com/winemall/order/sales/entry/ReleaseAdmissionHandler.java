package com.winemall.order.sales.entry;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.SaleNotice.WaitlistClosed;
import com.winemall.contracts.order.WaitlistJoined;
import com.winemall.contracts.topic.Topics;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.order.live.CustomerUpdate;
import com.winemall.order.live.Frame;
import com.winemall.order.live.LiveBroadcast;
import com.winemall.order.orders.BuyerRepository;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderRecoveryService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.sales.SaleCache;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Messages;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/// Places an order for each admission to a release, in the transaction that stores the admission.
@Component
class ReleaseAdmissionHandler implements PoolOwner {

    private static final Logger log = LoggerFactory.getLogger(ReleaseAdmissionHandler.class);

    private static final Messages TEXTS = Messages.named("orders");

    /// Keeps a [WaitlistJoined] below 50 kB, and the transaction of its emails short.
    private static final int POSITIONS_MAX = 500;

    private final CurrentSettings currentSettings;
    private final SaleCache cache;
    private final SaleRepository sales;
    private final ObjectProvider<SaleChangeService> changes;
    private final BuyerRepository buyers;
    private final OrderChangeService orderChanges;
    private final OrderRecoveryService lostOrders;
    private final EntryHistoryRepository history;
    private final EntryHistoryWriter historyWriter;
    private final LiveBroadcast broadcast;
    private final Outbox outbox;

    private final Clock clock;

    ReleaseAdmissionHandler(
            CurrentSettings currentSettings,
            SaleCache cache,
            SaleRepository sales,
            ObjectProvider<SaleChangeService> changes,
            BuyerRepository buyers,
            OrderChangeService orderChanges,
            OrderRecoveryService lostOrders,
            EntryHistoryRepository history,
            EntryHistoryWriter historyWriter,
            LiveBroadcast broadcast,
            Outbox outbox,
            Clock clock) {
        this.currentSettings = currentSettings;
        this.cache = cache;
        this.sales = sales;
        // SaleChangeService is looked up lazily, because it depends on the pools, which depend on
        // this class.
        this.changes = changes;
        this.buyers = buyers;
        this.orderChanges = orderChanges;
        this.lostOrders = lostOrders;
        this.history = history;
        this.historyWriter = historyWriter;
        this.broadcast = broadcast;
        this.outbox = outbox;

        this.clock = clock;
    }

    /// Rejects customers who have deleted their accounts, for example while they were in a lottery.
    @Override
    public Map<Admission, String> admitted(List<Admission> all) {
        var former =
                buyers.findDeleted(all.stream().map(it -> new CustomerId(it.person())).toList());
        Map<Admission, String> rejected =
                all.stream()
                        .filter(it -> former.contains(new CustomerId(it.person())))
                        .collect(Collectors.toMap(it -> it, _ -> "FORMER_CUSTOMER"));
        var admissions = all.stream().filter(it -> !rejected.containsKey(it)).toList();
        var now = clock.instant();
        var byOrder = Admission.byReference(admissions);
        orderChanges.insertWithOutboxEvents(
                byOrder.stream().map(lines -> order(lines, now)).toList());
        history.add(byOrder.stream().map(lines -> admission(lines.getFirst(), now)).toList());
        // Only customers from the waitlist are notified. The others were admitted at once, and got
        // the result in the HTTP response.
        var served = admissions.stream().filter(Admission::fromWaitlist).toList();
        broadcastStatus(served, "ADMITTED", now);
        return rejected;
    }

    private Order order(List<Admission> lines, Instant now) {
        var admission = lines.getFirst();
        var release = releaseOf(admission.itemKey());
        var terms =
                admission.fromWaitlist()
                        ? release.terms(OrderOrigin.WAITLIST, WhenOutOfStock.BACKORDER)
                        : release.terms(OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL);
        return Order.ofSale(
                new OrderId(admission.reference()),
                new CustomerId(admission.person()),
                lines.stream().map(it -> releaseOf(it.itemKey()).line(it.quantity())).toList(),
                terms,
                OrderTimes.STANDARD,
                now);
    }

    private static EntryResult admission(Admission admission, Instant now) {
        return new EntryResult(
                new SaleId(admission.poolId()),
                new CustomerId(admission.person()),
                EntryOutcome.ADMITTED.name(),
                new OrderId(admission.reference()),
                admission.number(),
                now);
    }

    private void recordWaiting(WaitlistPosition position, Instant now) {
        historyWriter.add(
                new SaleId(position.poolId()),
                new CustomerId(position.person()),
                EntryOutcome.WAITLISTED,
                now);
    }

    /// A winner gets the lost order back as a cancelled one, and so an email. If it was paid, the
    /// comparison with the provider's ledger finds the money.
    @Override
    public void lost(List<Admission> admissions) {
        for (var lines : Admission.byReference(admissions)) {
            var admission = lines.getFirst();
            lostOrders.cancel(
                    new OrderId(admission.reference()),
                    new CustomerId(admission.person()),
                    lines.stream()
                            .map(it ->
                                    new OrderLine(
                                            releaseOf(it.itemKey()).plan().productId(),
                                            it.quantity()))
                            .toList(),
                    null,
                    TEXTS.forUnknownReader(currentSettings.get(), "release.admissionLost"));
        }
    }

    /// A customer who joins several waitlists at once gets one email, about the best position.
    @Override
    public void joined(List<WaitlistPosition> positions) {
        var now = clock.instant();
        var best = bestOfEachCustomer(positions);
        AfterCommit.run(() -> best.forEach(it -> recordWaiting(it, now)));
        Map<ItemKey, List<WaitlistPosition>> byItem = new LinkedHashMap<>();
        best.forEach(it -> byItem.computeIfAbsent(it.itemKey(), _ -> new ArrayList<>()).add(it));
        outbox.addAfterSpike(
                byItem.values().stream()
                        .flatMap(it -> it.stream().gather(Gatherers.windowFixed(POSITIONS_MAX)))
                        .map(it -> waitlistJoined(it, now))
                        .toList());
    }

    private static Collection<WaitlistPosition> bestOfEachCustomer(
            List<WaitlistPosition> positions) {
        Map<List<UUID>, WaitlistPosition> best = new LinkedHashMap<>();
        for (var it : positions) {
            best.merge(
                    List.of(it.poolId(), it.person()),
                    it,
                    (first, second) -> first.position() <= second.position() ? first : second);
        }
        return best.values();
    }

    /// @param positions positions on one waitlist. A ticket is issued once, so the first one makes
    ///   the message's ID unique.
    private Outgoing waitlistJoined(List<WaitlistPosition> positions, Instant now) {
        var first = positions.getFirst();
        var release = releaseOf(first.itemKey());
        return Outgoing.to(
                Topics.ORDER_NOTICES,
                first.poolId() + "/" + first.ticket() + "/WaitlistJoined",
                new WaitlistJoined(
                        new SaleId(first.poolId()),
                        release.plan().name(),
                        positions.stream()
                                .map(it ->
                                        new WaitlistJoined.Position(
                                                new CustomerId(it.person()),
                                                it.ticket(),
                                                it.position()))
                                .toList(),
                        now,
                        release.wine()));
    }

    @Override
    public void unserved(List<Admission> admissions) {
        var now = clock.instant();
        // The customers of a cancelled release get an email about the cancellation instead. The
        // release is read from the database, because the cache may not know of the cancellation
        // yet.
        var cancelled =
                admissions.stream()
                        .map(Admission::itemKey)
                        .distinct()
                        .filter(it ->
                                sales.findOffer(new SaleId(it.poolId()))
                                                .orElseThrow()
                                                .itemAt(it.item())
                                                .cancellation()
                                        != null)
                        .collect(Collectors.toSet());
        var byCustomer =
                admissions.stream()
                        .filter(it -> !cancelled.contains(it.itemKey()))
                        .collect(
                                Collectors.groupingBy(
                                        it -> List.of(it.poolId(), it.person()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        outbox.add(
                byCustomer.values().stream()
                        .map(lines -> SaleChangeService.outgoing(closed(lines, now)))
                        .toList());
        leftWaitlist(admissions);
    }

    /// One email covers all waitlists that end together, and then names no wine.
    private WaitlistClosed closed(List<Admission> lines, Instant now) {
        var first = lines.getFirst();
        var release = releaseOf(first.itemKey());
        return new WaitlistClosed(
                new SaleId(first.poolId()),
                new CustomerId(first.person()),
                first.ticket(),
                release.plan().name(),
                now,
                lines.size() == 1 ? release.wine() : null);
    }

    private Sale releaseOf(ItemKey item) {
        return cache.findOffer(new SaleId(item.poolId())).orElseThrow().itemAt(item.item());
    }

    @Override
    public void leftWaitlist(List<Admission> admissions) {
        broadcastStatus(
                admissions.stream().filter(it -> hasOneWine(it.poolId())).toList(),
                "LEFT",
                clock.instant());
    }

    @Override
    public void waitlistMoved(List<WaitlistPosition> head, Instant at) {
        broadcast.publish(
                head.stream()
                        .filter(it -> hasOneWine(it.poolId()))
                        .map(it ->
                                update(it.poolId(), it.person(), "WAITLISTED", it.position(), at))
                        .toList());
    }

    /// A frame names no wine, so the page of several wines fetches its positions instead.
    private boolean hasOneWine(UUID poolId) {
        return cache.findOffer(new SaleId(poolId)).filter(it -> it.items().size() == 1).isPresent();
    }

    private void broadcastStatus(List<Admission> admissions, String status, Instant now) {
        broadcast.publish(
                admissions.stream()
                        .map(it -> update(it.poolId(), it.person(), status, null, now))
                        .toList());
    }

    private static CustomerUpdate update(
            UUID poolId, UUID person, String status, @Nullable Long position, Instant now) {
        return new CustomerUpdate(
                new CustomerId(person),
                ChronoUnit.MICROS.between(Instant.EPOCH, now),
                new Frame(Frame.Kind.POSITION, poolId, status, null, position, now));
    }

    @Override
    public void settling(UUID poolId) {
        changes.getObject().beforeSettling(new SaleId(poolId));
    }

    @Override
    public void settled(UUID itemId, long withdrawn) {
        var id = new SaleId(itemId);
        changes.getObject().admissionsStored(id);
        log.atInfo()
                .addKeyValue("saleId", id)
                .addKeyValue("withdrawn", withdrawn)
                .log("all admissions stored");
    }
}
