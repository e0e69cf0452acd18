package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice.WaitlistClosed;
import com.winemall.contracts.order.WaitlistJoined;
import com.winemall.contracts.topic.Topics;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.order.live.CustomerUpdate;
import com.winemall.order.live.Frame;
import com.winemall.order.live.LiveBroadcast;
import com.winemall.order.sales.SaleCache;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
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
import org.springframework.stereotype.Component;

/// Tells customers about their places on the waitlists of releases, by email and on open pages.
@Component
class WaitlistNotifier {

    /// Keeps a [WaitlistJoined] below 50 kB, and the transaction of its emails short.
    private static final int POSITIONS_MAX = 500;

    private final SaleCache cache;
    private final SaleRepository sales;
    private final EntryHistoryWriter historyWriter;
    private final LiveBroadcast broadcast;
    private final Outbox outbox;
    private final Clock clock;

    WaitlistNotifier(
            SaleCache cache,
            SaleRepository sales,
            EntryHistoryWriter historyWriter,
            LiveBroadcast broadcast,
            Outbox outbox,
            Clock clock) {
        this.cache = cache;
        this.sales = sales;
        this.historyWriter = historyWriter;
        this.broadcast = broadcast;
        this.outbox = outbox;
        this.clock = clock;
    }

    /// A customer who joins several waitlists at once gets one email, about the best position.
    void joined(List<WaitlistPosition> positions) {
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

    private void recordWaiting(WaitlistPosition position, Instant now) {
        historyWriter.add(
                new SaleId(position.poolId()),
                new CustomerId(position.person()),
                EntryOutcome.WAITLISTED,
                now);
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
        var release = cache.releaseOf(first.itemKey());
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

    void unserved(List<Admission> admissions) {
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
        var release = cache.releaseOf(first.itemKey());
        return new WaitlistClosed(
                new SaleId(first.poolId()),
                new CustomerId(first.person()),
                first.ticket(),
                release.plan().name(),
                now,
                lines.size() == 1 ? release.wine() : null);
    }

    void leftWaitlist(List<Admission> admissions) {
        broadcastStatus(
                admissions.stream().filter(it -> hasOneWine(it.poolId())).toList(),
                "LEFT",
                clock.instant());
    }

    void waitlistMoved(List<WaitlistPosition> head, Instant at) {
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

    /// Only customers from the waitlist are notified. The others were admitted at once, and got the
    /// result in the HTTP response.
    void admitted(List<Admission> admissions, Instant now) {
        broadcastStatus(
                admissions.stream().filter(Admission::fromWaitlist).toList(), "ADMITTED", now);
    }
}
