package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotOutcome;
import com.winemall.order.sales.core.ballot.BallotOutcome.By;
import com.winemall.order.sales.core.ballot.BallotOutcome.Event;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.ballot.BallotRecordRepository.TrackedLot;
import com.winemall.order.sales.core.ballot.LotOutcome;
import com.winemall.order.sales.core.ballot.LotOutcome.Stage;
import com.winemall.order.sales.core.ballot.OutcomeFile;
import com.winemall.order.sales.core.ballot.WonOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Publishes what becomes of each bottle of a ballot (ADR 92). It compares the wines, the lots and
/// their orders with what the file has said so far, and writes a line for each difference. No rule
/// of orders or sales therefore has to remember to report what it does.
final class BallotOutcomePublisher {

    private final LockedOffer offer;
    private final BallotRecordRepository records;
    private final Instant now;
    private final BallotFile file;
    private final List<OutcomeFile.Wine> wines;
    private final int[] free;

    // Both maps have the scores of the lots as their keys.
    private final Map<String, LotOutcome> published = new HashMap<>();
    private final Map<String, TrackedLot> changed = new HashMap<>();

    private BallotOutcomePublisher(LockedOffer offer, OutcomeFile stored, String resultHash) {
        this.offer = offer;
        records = offer.first().records.ballot();
        now = offer.first().now;
        file =
                new BallotFile(
                        offer.first().id,
                        stored.lines(),
                        stored.lines() == 0 ? resultHash : stored.lastHash());
        wines = new ArrayList<>(stored.wines());
        free = wines.stream().mapToInt(OutcomeFile.Wine::units).toArray();
    }

    /// Returns the file of a ballot whose list closes now.
    static OutcomeFile emptyFile(LockedOffer offer) {
        var wines =
                offer.items().stream()
                        .map(it ->
                                OutcomeFile.Wine.of(
                                        it.shrinkage, BallotOrderAllocator.unitsOf(it), false))
                        .toList();
        return new OutcomeFile(0, "", wines);
    }

    /// Writes the lines for all that has happened since the ballot's last transaction. Call
    /// [#store] at the end of this one.
    ///
    /// @return empty before the result is published, and for a ballot without an outcome file
    static Optional<BallotOutcomePublisher> caughtUp(
            LockedOffer offer, @Nullable String resultHash) {
        var records = offer.first().records.ballot();
        // This comes first, so that a change which is committed later makes the ballot due again.
        records.deleteOrderChanges();
        if (resultHash == null) {
            return Optional.empty();
        }
        var publisher =
                records.outcomes().map(it -> new BallotOutcomePublisher(offer, it, resultHash));
        publisher.ifPresent(it -> it.catchUp(records.trackedLots()));
        return publisher;
    }

    private void catchUp(List<TrackedLot> all) {
        for (var it : all) {
            published.put(it.lot().score(), it.outcome());
            free[positionOf(it.lot())] -= it.outcome().held() + it.outcome().writtenOff();
        }
        for (var item : offer.items()) {
            all.stream()
                    .filter(it -> it.lot().itemId().equals(item.id))
                    .forEach(this::publishOrderChanges);
            publishWineChanges(item);
            shelve(item);
        }
    }

    /// Returns the units of a wine that the file shows as free. It is negative if units are
    /// missing.
    int freeUnits(LockedSale item) {
        return free[item.item.position()];
    }

    /// Writes the lines for lots that the ballot has just decided about, in this order.
    void decided(List<BallotLot> lots) {
        lots.forEach(this::publishDecision);
    }

    private void publishDecision(BallotLot lot) {
        var before = outcomeOf(lot);
        if (before.stage() != Stage.DRAWN) {
            return;
        }
        var stage = Stage.DRAWN;
        if (lot.passed()) {
            stage = Stage.PASSED_OVER;
            var reason = before.held() == 0 ? "WINS_MAX" : BallotOutcome.ACCOUNT_DELETED;
            write(now, lot, Event.PASSED_OVER.of(before.held(), reason));
        } else {
            write(now, lot, Event.PASSED_ON.of(lot.granted() - before.held()));
            write(now, lot, Event.TAKEN_BACK.of(before.held() - lot.granted()));
        }
        if (lot.orderId() != null) {
            stage = Stage.ORDERED;
            write(now, lot, Event.ORDERED.of(lot.granted()));
        }
        recordOutcome(lot, LotOutcome.withoutOrder(stage, lot.granted()));
    }

    /// Units that leave an order are published only when they are back, so that the free units of
    /// the file are exactly those that the next lot can get.
    private void publishOrderChanges(TrackedLot tracked) {
        var lot = tracked.lot();
        var order = tracked.order();
        var before = tracked.outcome();
        if (order == null || !order.isSettled() || before.stage() == Stage.DRAWN) {
            return;
        }
        var at = order.updatedAt();
        int removed = Math.max(0, before.held() - order.quantity());
        int byStaff = Math.clamp((long) order.removedByShop() - before.removedByShop(), 0, removed);
        int refunded =
                Math.clamp(
                        (long) order.refundedOnRequest() - before.refundedOnRequest(),
                        0,
                        removed - byStaff);
        write(at, lot, By.STAFF.cancelled(byStaff, null));
        write(at, lot, Event.REFUNDED.of(refunded));
        write(at, lot, By.CUSTOMER.cancelled(removed - byStaff - refunded, null));

        int held = before.held() - removed;
        var stage = before.stage();
        var mark =
                order.isStaffInvolved() && stage == Stage.ORDERED
                        ? BallotOutcome.STAFF_INVOLVED
                        : null;
        if (order.status().isEnded() && held > 0) {
            // An order can lapse after its PAID only if staff have withdrawn that payment.
            boolean wasReopened =
                    stage == Stage.PAID && order.reason() == CancelReason.PAYMENT_TIMEOUT;
            write(
                    at,
                    lot,
                    wasReopened ? By.STAFF.cancelled(held, null) : endOf(lot, order, held, mark));
            held = 0;
        } else if (order.status().isPaid() && stage == Stage.ORDERED) {
            write(
                    Objects.requireNonNullElse(order.outcomeAt(), at),
                    lot,
                    BallotOutcome.paid(held, mark, order.payableUntil()));
            stage = Stage.PAID;
        }

        var item = offer.item(lot.itemId());
        write(item, Event.WRITTEN_OFF.of(order.writtenOff() - before.writtenOff()));
        write(item, Event.ADDED.of(before.writtenOff() - order.writtenOff()));
        recordOutcome(
                lot,
                new LotOutcome(
                        stage,
                        held,
                        order.writtenOff(),
                        order.removedByShop(),
                        order.refundedOnRequest()));
    }

    /// The orders of a deleted account end as if their customer had cancelled them. The file
    /// distinguishes these, because staff can delete accounts.
    private BallotOutcome endOf(BallotLot lot, WonOrder order, int units, @Nullable String mark) {
        var reason = Objects.requireNonNull(order.reason());
        return switch (reason) {
            case PAYMENT_TIMEOUT -> expiryOf(lot, order, units);
            case OPERATOR -> By.STAFF.cancelled(units, null);
            case CUSTOMER_REQUEST ->
                    records.findDeleted(List.of(lot.customerId())).isEmpty()
                            ? By.CUSTOMER.cancelled(units, mark)
                            : By.SHOP.cancelled(units, BallotOutcome.ACCOUNT_DELETED);
            case STOCK_OUT,
                    PROMO_CODE_REJECTED,
                    PRODUCT_NOT_FOUND,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    AMOUNT_MISMATCH,
                    WAIT_EXPIRED,
                    SOLD_AT_POS ->
                    By.SHOP.cancelled(units, reason.name());
        };
    }

    /// An expiry is an ordinary lapse only if staff had no part in it, whatever they intended (ADR
    /// 92). A block is a lasting state, so it counts however long ago it began.
    private BallotOutcome expiryOf(BallotLot lot, WonOrder order, int units) {
        if (records.wasBlockedSince(lot.customerId(), order.placedAt())) {
            return By.SHOP.cancelled(units, "ACCOUNT_BLOCKED");
        }
        return order.isStaffInvolved()
                ? By.SHOP.cancelled(units, BallotOutcome.STAFF_INVOLVED)
                : Event.LAPSED.of(units);
    }

    /// What happens to the units of a closed wine outside its orders concerns only the stock.
    private void publishWineChanges(LockedSale item) {
        int position = item.item.position();
        var before = wines.get(position);
        if (before.closed()) {
            return;
        }
        boolean isOver = item.status.isOver();
        var lost = OutcomeFile.Wine.of(item.shrinkage, 0, false);
        int writtenOff = lost.writtenOff() - before.writtenOff();
        int sold = lost.soldAtPos() - before.soldAtPos();
        int remaining = before.units() - writtenOff - sold;
        int units = isOver ? Math.max(0, remaining) : BallotOrderAllocator.unitsOf(item);
        write(item, Event.ADDED.of(units - remaining));
        write(item, Event.WRITTEN_OFF.of(writtenOff));
        write(item, Event.SOLD_AT_COUNTER.of(sold));
        write(item, Event.SHELVED.of(remaining - units));
        if (isOver) {
            write(item, Event.CLOSED.of(0, item.cancellation == null ? "ENDED" : "CALLED_OFF"));
        }
        free[position] += units - before.units();
        wines.set(position, OutcomeFile.Wine.of(item.shrinkage, units, isOver));
    }

    private void shelve(LockedSale item) {
        int position = item.item.position();
        var wine = wines.get(position);
        if (wine.closed() && free[position] > 0) {
            write(item, Event.SHELVED.of(free[position]));
            wines.set(position, wine.without(free[position]));
            free[position] = 0;
        }
    }

    void store() {
        if (!file.added().isEmpty()) {
            records.append(BallotFileKind.OUTCOMES, file.added());
            records.store(new OutcomeFile(file.lines(), file.lastHash(), List.copyOf(wines)));
        }
        if (!changed.isEmpty()) {
            records.storeOutcomes(List.copyOf(changed.values()));
        }
    }

    private LotOutcome outcomeOf(BallotLot lot) {
        return published.getOrDefault(lot.score(), LotOutcome.asDrawn(lot));
    }

    private void recordOutcome(BallotLot lot, LotOutcome after) {
        var before = outcomeOf(lot);
        if (!after.equals(before)) {
            free[positionOf(lot)] +=
                    before.held() + before.writtenOff() - after.held() - after.writtenOff();
            published.put(lot.score(), after);
            changed.put(lot.score(), new TrackedLot(lot, after, null));
        }
    }

    private int positionOf(BallotLot lot) {
        return offer.item(lot.itemId()).item.position();
    }

    private void write(LockedSale item, BallotOutcome outcome) {
        if (!outcome.isEmpty()) {
            file.addOutcome(now, item.plan.productId(), null, outcome);
        }
    }

    private void write(Instant at, BallotLot lot, BallotOutcome outcome) {
        if (!outcome.isEmpty()) {
            file.addOutcome(at, offer.item(lot.itemId()).plan.productId(), lot, outcome);
        }
    }
}
