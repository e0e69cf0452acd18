package com.winemall.order.sales.core.rules;

import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.sales.core.sale.ReleasePoolService;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Instant;
import java.util.Optional;

/// A release admits its customers through a pool, first come, first served. The pool decides about
/// entries without the sale's lock, so these rules only open, change and close it.
final class ReleaseRules implements AdmissionRules {

    private final LockedSale sale;

    ReleaseRules(LockedSale sale) {
        this.sale = sale;
    }

    @Override
    public void planned() {
        if (sale.id.equals(sale.current().item().offerId())) {
            pools().prepare(sale.id);
        }
    }

    /// The pool has to be ready some seconds before its lottery takes entries.
    @Override
    public Instant allotsAt() {
        var widening = sale.plan.safeguards().lottery().minus(Lottery.WINDOW_MIN);
        return sale.plan.startsAt().minus(widening).minus(SaleTimes.ALLOTMENT_LEAD);
    }

    @Override
    public void allotted() {
        pools().open(sale.current());
    }

    @Override
    public void grown(int moreUnits) {
        pools().grow(sale.id, moreUnits);
    }

    /// The pool decides, because entries do not take the sale's lock.
    @Override
    public Optional<SaleRejection> shrink(int fewerUnits) {
        if (pools().shrink(sale.id, fewerUnits)) {
            return Optional.empty();
        }
        int taken = pools().takenUnits(sale.id);
        return taken > sale.plan.quantity() - fewerUnits
                ? Optional.of(new SaleRejection.LessThanPromised(taken))
                : SaleRejection.wrongStatus(
                        "The release has ended; correct the stock once its leftover units are returned");
    }

    /// Returns 0 for a closed pool, because that keeps its quantity.
    @Override
    public int lose(int units) {
        return pools().cut(sale.id, units) ? units : 0;
    }

    @Override
    public Instant runDueSteps() {
        return sale.plan.endsAt();
    }

    @Override
    public boolean hasEntrants() {
        return sale.status == SaleStatus.OPEN && sale.records.hasWaitingCustomers();
    }

    @Override
    public Optional<SaleRejection> checkChangeTo(SalePlan next) {
        return sale.status == SaleStatus.SCHEDULED
                        || next.equals(sale.plan.adjustedTo(next).withQuantity(next.quantity()))
                ? Optional.empty()
                : SaleRejection.wrongStatus(
                        "Customers have seen the plan: only the end, the payment window, the payment methods and the quantity can change");
    }

    /// A change that also requests more units is applied again when they have arrived, so that it
    /// has no effect if they are rejected.
    @Override
    public Optional<SaleRejection> adjustTo(SalePlan next) {
        if (next.quantity() > sale.plan.quantity()) {
            return Optional.empty();
        }
        if (sale.status == SaleStatus.OPEN && !pools().closeAt(sale.id, next.endsAt())) {
            return SaleRejection.wrongStatus("The release has just ended");
        }
        sale.plan = next;
        return Optional.empty();
    }

    /// A pool keeps its opening time, which is at most seconds away unless its lottery is wider.
    @Override
    public Optional<SaleRejection> openNow() {
        if (sale.status != SaleStatus.OPEN) {
            sale.opensAt = SaleTimes.earlier(sale.opensAt, sale.now);
            return Optional.empty();
        }
        if (sale.opensAt.isAfter(sale.now.plus(SaleTimes.ALLOTMENT_LEAD))) {
            return SaleRejection.wrongStatus("The lottery's entry deadline has been announced");
        }
        return pools().isPaused(sale.id)
                ? SaleRejection.wrongStatus("The release is paused; resume it instead")
                : Optional.empty();
    }

    /// The lots of a wider lottery were promised a draw, and then the units that come back until
    /// the end.
    @Override
    public Optional<SaleRejection> checkClose() {
        return sale.plan.safeguards().lottery().compareTo(Lottery.WINDOW_MIN) > 0 && hasEntrants()
                ? SaleRejection.againstEntrants(
                        "endsAt",
                        "Lots are waiting for the draw or on the waitlist; let the release end by itself, or cancel it")
                : Optional.empty();
    }

    @Override
    public void closeNow() {
        if (sale.status == SaleStatus.OPEN) {
            pools().close(sale.id);
        }
    }

    @Override
    public boolean storesAdmissionsLater() {
        return true;
    }

    /// Units that an unpaid order returns later go to the stock.
    @Override
    public boolean awaitsOrders() {
        return sale.records.hasUndecidedOrders();
    }

    /// Redis may have admissions that the database does not know yet.
    @Override
    public Optional<SaleRejection> delete(String staff) {
        return sale.status == SaleStatus.OPEN || sale.status == SaleStatus.CLOSING
                ? Optional.of(new SaleRejection.StillOpen())
                : Optional.empty();
    }

    private ReleasePoolService pools() {
        return sale.context.pools();
    }
}
