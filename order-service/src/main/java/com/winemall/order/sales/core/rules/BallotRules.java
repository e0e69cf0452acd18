package com.winemall.order.sales.core.rules;

import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// One wine of a ballot promises units only through orders. The draw concerns all wines, and is in
/// [LockedBallot].
record BallotRules(LockedSale sale) implements AdmissionRules, GrantPolicy {

    private static final Duration EXTENSION_MAX = Duration.ofDays(1);

    @Override
    public void planned() {
        if (sale.id.equals(sale.offer.first().id)) {
            records().create();
        }
    }

    @Override
    public Instant allotsAt() {
        return sale.plan.startsAt().minus(SaleTimes.ALLOTMENT_LEAD);
    }

    /// New units need no action here, because [LockedBallot] counts them at each of its steps.
    @Override
    public void allotted() {}

    @Override
    public void grown(int moreUnits) {}

    @Override
    public Optional<SaleRejection> shrink(int fewerUnits) {
        int ordered = records().claimsOn(sale.id).ordered();
        return ordered > sale.plan.quantity() - fewerUnits
                ? Optional.of(new SaleRejection.LessThanPromised(ordered))
                : Optional.empty();
    }

    @Override
    public int lose(int units) {
        return Math.clamp(
                sale.plan.quantity() - (long) records().claimsOn(sale.id).ordered(), 0, units);
    }

    /// Closed days after the draw move the end, as they move the winners' deadlines. A ballot does
    /// not end before its draw either, however long the beacon or the shop is down.
    @Override
    public void skipClosedDays() {
        var drawAt = Objects.requireNonNull(sale.plan.ballot()).drawAt();
        if (sale.now.isBefore(drawAt)) {
            return;
        }
        var closed = sale.context.closedDays();
        var since = Objects.requireNonNullElse(sale.offers.countFrom(), drawAt);
        var offers =
                closed.lastEnd().isAfter(since)
                        ? new Sale.Offers(null, false, 0, closed.lastEnd())
                        : sale.offers;
        var end = closed.postpone(sale.plan.endsAt(), since);
        if (!sale.now.isBefore(end) && !records().progress().hasBeenDrawn()) {
            end =
                    SaleTimes.earlier(
                            sale.now.plus(Duration.between(drawAt, end)),
                            sale.now.plus(EXTENSION_MAX));
        }
        boolean isMoved = end.isAfter(sale.plan.endsAt());
        for (var item : sale.offer.items()) {
            item.offers = offers;
            if (isMoved) {
                item.plan = item.plan.between(item.plan.startsAt(), end);
            }
        }
    }

    @Override
    public Instant runDueSteps() {
        return sale.plan.endsAt();
    }

    @Override
    public boolean hasEntrants() {
        return sale.offer.first().records.hasCustomers();
    }

    @Override
    public Optional<SaleRejection> checkChangeTo(SalePlan next) {
        return sale.offer.items().stream().allMatch(it -> it.status == SaleStatus.SCHEDULED)
                        || next.equals(sale.plan.adjustedTo(next).withQuantity(next.quantity()))
                ? Optional.empty()
                : SaleRejection.wrongStatus(
                        "The ballot has opened: only the end, the payment window, the payment methods and the quantity can change");
    }

    /// A change that also requests more units is applied again when they have arrived.
    @Override
    public Optional<SaleRejection> adjustTo(SalePlan next) {
        if (next.quantity() <= sale.plan.quantity()) {
            sale.plan = next;
        }
        return Optional.empty();
    }

    @Override
    public Optional<SaleRejection> openNow() {
        sale.opensAt = SaleTimes.earlier(sale.opensAt, sale.now);
        return Optional.empty();
    }

    /// Any order can still be cancelled, and its units would then skip the lots that wait.
    @Override
    public Optional<SaleRejection> checkClose() {
        if (sale.status.isOver() || !hasEntrants()) {
            return Optional.empty();
        }
        if (!records().progress().hasBeenDrawn()) {
            return SaleRejection.wrongStatus(
                    "Entrants are waiting for the draw; cancel the ballot instead, which notifies them");
        }
        return records().waitingLots(sale.id, SalePlan.PER_CUSTOMER_MAX, 1).isEmpty()
                        && records().claimsOn(sale.id).awaitingOrders() == 0
                ? Optional.empty()
                : SaleRejection.againstEntrants(
                        "endsAt",
                        "Lots are waiting for bottles that come back; let the ballot end by itself, or cancel it");
    }

    @Override
    public void closeNow() {}

    @Override
    public boolean storesAdmissionsLater() {
        return false;
    }

    /// Units that an unpaid order returns after the end go to the stock.
    @Override
    public boolean awaitsOrders() {
        return sale.records.hasUndecidedOrders();
    }

    @Override
    public Optional<SaleRejection> delete(String staff) {
        return Optional.empty();
    }

    /// A ballot has no allocation requests.
    @Override
    public boolean grant() {
        return false;
    }

    private BallotRecordRepository records() {
        return sale.offer.first().records.ballot();
    }
}
