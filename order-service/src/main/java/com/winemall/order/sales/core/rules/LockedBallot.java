package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.Ballot.Cursor;
import com.winemall.order.sales.core.ballot.Ballot.Step;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Takes a ballot from the closing of its list to its end (ADR 92). Each transaction handles one
/// page and stores where it has stopped, so that any instance can go on after a crash. It also
/// brings the published outcomes up to date, whether or not a step is due.
///
/// A holiday moves neither the entry deadline nor the draw, because the beacon round was announced.
/// All entries are sorted again for each batch of lots, so millions of entries would need a table
/// for their scores.
public final class LockedBallot {

    private static final Cursor START = Ballot.NEW.cursor();

    /// A ballot waits for days, so it polls this many times less often than an ended sale.
    private static final int IDLE_INTERVALS = 5;

    /// A winner's email that is stuck holds up the other entrants' emails only for this long.
    private static final Duration WINNERS_LEAD_MAX = Duration.ofHours(1);

    private final LockedOffer offer;
    private final LockedSale first;
    private final BallotRecordRepository records;
    private final BallotTerms terms;
    private final PageSizes sizes;
    private final ListSigner signer;
    private final BallotOrderAllocator orders;
    private final Optional<BallotOutcomePublisher> outcomes;

    private Step step;
    private @Nullable Instant dueAt;
    private Cursor cursor;
    private Ballot.@Nullable ClosedList list;
    private Beacon.@Nullable Value beacon;
    private @Nullable String resultHash;

    public LockedBallot(LockedOffer offer, PageSizes sizes, ListSigner signer) {
        this.offer = offer;
        this.sizes = sizes;
        this.signer = signer;
        first = offer.first();
        records = first.records.ballot();
        terms = BallotTerms.of(offer.current());
        var stored = records.progress();
        step = stored.step();
        dueAt = stored.dueAt();
        cursor = stored.cursor();
        list = stored.list();
        beacon = stored.beacon();
        resultHash = stored.resultHash();
        outcomes = BallotOutcomePublisher.caughtUp(offer, resultHash);
        orders = new BallotOrderAllocator(offer, sizes.orders(), stored.unallocatable(), outcomes);
    }

    /// Stores the verified round. Only a published list can get it.
    public Ballot receive(Beacon.Value round) {
        if (step == Step.LISTED) {
            beacon = round;
            dueAt = terms.drawAt();
        }
        return store();
    }

    /// Checks again later, because the shop has stopped selling.
    public Ballot postpone() {
        idle();
        return store();
    }

    /// Takes the next step, unless another instance has just taken it.
    public Ballot handleDue() {
        if (first.now.isBefore(Objects.requireNonNullElse(dueAt, terms.listClosesAt()))) {
            return store();
        }
        dueAt = first.now;
        offer.openItem().ifPresent(it -> it.admission.skipClosedDays());
        switch (step) {
            case ENTERING -> closeEntries();
            case LISTING -> writeList();
            case LISTED -> announceList();
            case SCORING -> score();
            case RANKING -> rank();
            case ORDERING, NOTIFYING, SERVING -> serve();
            case DONE -> {}
        }
        return store();
    }

    /// A ballot that has no bottles yet can still be planned anew. Once its list has closed, it is
    /// drawn even if it is cancelled, so that the shop cannot hide a result that it dislikes.
    private void closeEntries() {
        if (hasEnded()) {
            begin(Step.DONE);
        } else if (first.now.isBefore(terms.listClosesAt())) {
            dueAt = null;
        } else if (offer.openItem().isEmpty()) {
            idle();
        } else {
            begin(Step.LISTING);
        }
    }

    private void writeList() {
        var file = new BallotFile(first.id, cursor);
        var entries = records.entries(cursor.after(), sizes.lots());
        if (entries.isEmpty()) {
            var quantities = offer.items().stream().map(BallotOrderAllocator::unitsOf).toList();
            file.endList(offer, records.lottery());
            list =
                    new Ballot.ClosedList(
                            file.lastHash(),
                            first.now,
                            cursor.lines(),
                            quantities,
                            signer.sign(first.id, file.lastHash()));
            records.store(BallotOutcomePublisher.emptyFile(offer));
            begin(Step.LISTED);
        } else {
            var former = records.findDeleted(customersOf(entries));
            records.cancelEntries(former);
            entries.stream()
                    .filter(it -> !former.contains(it.customerId()))
                    .forEach(file::addEntry);
            cursor = new Cursor(0, entries.getLast().person(), 0, 0, file.lines(), file.lastHash());
        }
        records.append(BallotFileKind.LIST, file.added());
    }

    /// Sends the signed hash to the entrants, at the rate of [#notifyEntrants].
    private void announceList() {
        var entries = records.entries(cursor.after(), sizes.notices());
        if (entries.isEmpty()) {
            awaitBeacon();
            return;
        }
        var closed = Objects.requireNonNull(list);
        for (var entry : entries) {
            if (!isCancelled(entry)) {
                first.effects
                        .notices()
                        .add(
                                new SaleNotice.BallotListed(
                                        first.id,
                                        entry.customerId(),
                                        0,
                                        first.plan.name(),
                                        closed.hash(),
                                        terms.drawAt(),
                                        Objects.requireNonNull(closed.receipt()),
                                        first.now));
            }
        }
        continueAfter(entries);
        dueAt = first.now.plus(SaleTimes.RETURN_INTERVAL);
    }

    private void awaitBeacon() {
        if (first.now.isBefore(terms.drawAt())) {
            dueAt = terms.drawAt();
        } else if (terms.beacon() != null && beacon == null) {
            idle();
        } else {
            begin(Step.SCORING);
        }
    }

    private void score() {
        if (cursor.item() == offer.items().size()) {
            begin(Step.RANKING);
            return;
        }
        var item = offer.items().get(cursor.item());
        var randomness = beacon == null ? "" : beacon.randomness();
        var seed = records.lottery().secret() + ":" + randomness + ":" + item.plan.productId();
        int scored =
                records.scoreLots(item.id, cursor.item(), seed, cursor.place(), sizes.scores());
        cursor =
                scored < sizes.scores()
                        ? new Cursor(cursor.item() + 1, "", 0, 0, 0, "")
                        : new Cursor(cursor.item(), "", cursor.place() + scored, 0, 0, "");
    }

    /// The result depends only on the published list, the secret and the beacon.
    private void rank() {
        var closed = Objects.requireNonNull(list);
        var file = new BallotFile(first.id, cursor);
        if (cursor.item() == offer.items().size()) {
            file.endResult(closed.hash(), records.lottery(), beacon);
            resultHash = file.lastHash();
            begin(Step.ORDERING);
        } else {
            rank(offer.items().get(cursor.item()), closed.quantities().get(cursor.item()), file);
        }
        records.append(BallotFileKind.RESULT, file.added());
    }

    private void rank(LockedSale item, int quantity, BallotFile file) {
        var lots = records.lots(item.id, cursor.after(), sizes.lots());
        var atLimit = orders.customersAtWinLimit(lots);
        int won = cursor.won();
        List<BallotLot> winners = new ArrayList<>();
        for (var lot : lots) {
            int units = atLimit.contains(lot.customerId()) ? 0 : lot.takesOf(quantity - won);
            if (units > 0) {
                won += units;
                winners.add(lot.winning(units));
                file.addWin(item.plan.productId(), winners.getLast());
            }
        }
        records.storeLots(winners);
        cursor =
                lots.isEmpty() || won == quantity
                        ? new Cursor(cursor.item() + 1, "", 0, 0, file.lines(), file.lastHash())
                        : new Cursor(
                                cursor.item(),
                                lots.getLast().score(),
                                0,
                                won,
                                file.lines(),
                                file.lastHash());
    }

    /// Orders go before the notices to the other entrants.
    private void serve() {
        if (orders.allocate()) {
            return;
        }
        if (step == Step.ORDERING) {
            begin(Step.NOTIFYING);
        } else if (step == Step.NOTIFYING) {
            notifyEntrants();
        } else if (hasEnded()) {
            begin(Step.DONE);
        } else {
            idle();
        }
    }

    /// Only one page is sent in each interval, so that no message of an order waits behind many.
    private void notifyEntrants() {
        dueAt = first.now.plus(SaleTimes.RETURN_INTERVAL);
        if (offer.items().stream().anyMatch(it -> it.records.hasUndecidedOrders())
                || records.hasUnnotifiedWinners(first.now.minus(WINNERS_LEAD_MAX))) {
            return;
        }
        var entries = records.entries(cursor.after(), sizes.notices());
        var skipped = new HashSet<>(records.findDeleted(customersOf(entries)));
        var reduced =
                records.wonBy(customersOf(entries)).stream()
                        .filter(it -> it.lost(offer.item(it.itemId()).current()) > 0)
                        .filter(it -> !skipped.contains(it.customerId()))
                        .toList();
        reduced.forEach(this::notifyOfLoss);
        reduced.forEach(lot -> skipped.add(lot.customerId()));
        records.grantedTo(customersOf(entries)).forEach(lot -> skipped.add(lot.customerId()));
        var wine = offer.items().size() == 1 ? first.wine : null;
        for (var entry : entries) {
            if (!skipped.contains(entry.customerId()) && !isCancelled(entry)) {
                first.effects
                        .notices()
                        .add(
                                new SaleNotice.BallotLost(
                                        first.id,
                                        entry.customerId(),
                                        0,
                                        first.plan.name(),
                                        servesUntil(),
                                        entry.excluded(),
                                        first.now,
                                        wine));
            }
        }
        if (entries.isEmpty()) {
            begin(Step.SERVING);
        } else {
            continueAfter(entries);
        }
    }

    /// Notifies a winner in the published result that the shop has lost bottles of the win.
    private void notifyOfLoss(BallotLot lot) {
        var item = offer.item(lot.itemId());
        first.effects
                .notices()
                .add(
                        new SaleNotice.BallotWinReduced(
                                first.id,
                                lot.customerId(),
                                item.item.position() + 1,
                                first.plan.name(),
                                lot.granted() > 0,
                                servesUntil(),
                                first.now,
                                item.wine));
    }

    private Instant servesUntil() {
        return hasEnded() ? first.now : first.plan.endsAt();
    }

    /// A cancellation has an email of its own.
    private boolean isCancelled(BallotEntry entry) {
        return IntStream.range(0, entry.units().size())
                .allMatch(i ->
                        entry.units().get(i) == 0 || offer.items().get(i).cancellation != null);
    }

    private boolean hasEnded() {
        return offer.items().stream().allMatch(it -> it.status.isOver());
    }

    private static List<CustomerId> customersOf(List<BallotEntry> entries) {
        return entries.stream().map(BallotEntry::customerId).toList();
    }

    private void continueAfter(List<BallotEntry> page) {
        cursor = new Cursor(0, page.getLast().person(), 0, 0, 0, "");
    }

    private void begin(Step next) {
        step = next;
        cursor = START;
    }

    private void idle() {
        dueAt = first.now.plus(SaleTimes.RETURN_INTERVAL.multipliedBy(IDLE_INTERVALS));
    }

    private Ballot store() {
        var progress =
                new Ballot(step, dueAt, cursor, list, beacon, resultHash, orders.unallocatable());
        records.store(progress);
        outcomes.ifPresent(BallotOutcomePublisher::store);
        return progress;
    }

    /// Makes the receipt of a list.
    @FunctionalInterface
    public interface ListSigner {

        /// Returns a compact JWS.
        String sign(SaleId offer, String listHash);
    }

    /// The batch sizes of one transaction.
    ///
    /// @param scores the lots that are scored. They never leave the database, which sorts all
    ///   entries for each page, so this page is much larger than the others
    public record PageSizes(int scores, int lots, int orders, int notices) {}
}
