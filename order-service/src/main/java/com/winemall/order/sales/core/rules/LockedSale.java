package com.winemall.order.sales.core.rules;

import static com.winemall.order.sales.core.sale.SaleTimes.earlier;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import com.winemall.order.sales.core.sale.Shrinkage;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A limited sale in the transaction that has locked it. Its start, its end and the steps of its
/// polling job are decided here; the other rules are grouped by their subject. The kinds of sales
/// differ only in their [AdmissionRules] and their [GrantPolicy].
///
/// The caller stores [#current] and the [#effects]. A rule that returns a rejection has changed
/// nothing.
public final class LockedSale {

    final LockedOffer offer;
    final SaleId id;
    final Instant now;
    final SaleContext context;
    final SaleRecordRepository records;
    final SaleEffects effects = new SaleEffects();

    private final Sale stored;
    final AdmissionRules admission;
    final GrantPolicy grantPolicy;

    // The rules in this package change these.
    Sale.Item item;
    SalePlan plan;
    Instant opensAt;
    Sale.Offers offers;

    SaleStatus status;
    @Nullable LocalizedText wine;
    @Nullable Integer unitMl;
    Leftover leftover;
    int requests;
    @Nullable Integer growsTo;
    @Nullable Integer available;
    Shrinkage shrinkage;
    @Nullable SaleCancellation cancellation;
    @Nullable Instant dueAt;
    @Nullable Instant deletedAt;

    /// Not stored: only the commands of the transaction that exchanges the wines carry it.
    @Nullable EarmarkSwap swap;

    LockedSale(LockedOffer offer, Sale stored, SaleRecordRepository records, SaleContext context) {
        this.offer = offer;
        this.stored = stored;
        this.records = records;
        this.context = context;
        id = stored.id();
        now = context.now();
        item = stored.item();
        plan = stored.plan();
        opensAt = stored.opensAt();
        offers = stored.offers();
        status = stored.status();
        wine = stored.wine();
        unitMl = stored.unitMl();
        leftover = stored.leftover();
        requests = stored.requests();
        growsTo = stored.growsTo();
        available = stored.available();
        shrinkage = stored.shrinkage();
        cancellation = stored.cancellation();
        dueAt = stored.dueAt();
        deletedAt = stored.deletedAt();
        if (stored.isRelease()) {
            admission = new ReleaseRules(this);
            grantPolicy = new OldestRequestFirst(this);
        } else if (stored.isBallot()) {
            var ballot = new BallotRules(this);
            admission = ballot;
            grantPolicy = ballot;
        } else {
            var list = new AllocationRules(this);
            admission = list;
            grantPolicy = new RequestsInListOrder(this, list);
        }
    }

    public PlanRules planning() {
        return new PlanRules(this);
    }

    public AllotmentRules allotment() {
        return new AllotmentRules(this);
    }

    AllotmentRequestRules requesting() {
        return new AllotmentRequestRules(this);
    }

    public ClosingRules closing() {
        return new ClosingRules(this);
    }

    public CancellationRules cancelling() {
        return new CancellationRules(this);
    }

    /// Returns the rules that only an allocation has.
    ///
    /// @throws IllegalStateException if this is another kind of sale
    public AllocationRules list() {
        if (admission instanceof AllocationRules list) {
            return list;
        }
        throw new IllegalStateException(id + " is not an allocation, and has no list");
    }

    /// Requests the units of a new sale at once, so that no other buyer gets them.
    public void schedule() {
        admission.planned();
        requests++;
        requesting().earmark();
    }

    /// Opens the sale now, or as soon as it has its units.
    public Optional<SaleRejection> open() {
        var rejection =
                isOver() ? SaleRejection.wrongStatus("The sale has ended") : admission.openNow();
        if (rejection.isEmpty() && status == SaleStatus.SCHEDULED) {
            requesting().allot();
        } else if (rejection.isEmpty() && status == SaleStatus.OPEN) {
            advanceWhileOpen();
        }
        return rejection;
    }

    /// Admits no more customers. Those who were admitted keep their orders. Closing a closed sale
    /// resends the command to product-service, which lets an operator free units that it has kept
    /// by mistake.
    public void close() {
        switch (status) {
            case SCHEDULED, ALLOTTING, OPEN -> {
                admission.closeNow();
                closing().end();
            }
            case RETURNING, CLOSED -> effects.commands().add(requesting().returnAllotment());
            case CLOSING, SETTLED, KEPT -> {}
        }
    }

    Instant nextStepAt() {
        var stepAt = cancellation == null ? null : cancellation.dueAt();
        return earlier(dueAt == null ? Instant.MAX : dueAt, stepAt == null ? Instant.MAX : stepAt);
    }

    /// Takes the step that is due first, or resends a request that got no reply. A step of the
    /// cancellation gets a transaction of its own, because it locks orders, and other transactions
    /// lock orders before pools.
    public void handleDue() {
        var stepAt = cancellation == null ? null : cancellation.dueAt();
        if (cancellation != null && stepAt != null && (dueAt == null || stepAt.isBefore(dueAt))) {
            cancellation = cancelling().nextStepOf(cancellation);
            return;
        }
        switch (status) {
            case SCHEDULED, ALLOTTING -> allotment().requestUnits();
            case OPEN -> advanceWhileOpen();
            case CLOSING -> closing().continueClosing();
            case SETTLED -> closing().distributeLeftover();
            case RETURNING -> requesting().send(requesting().returnAllotment());
            case KEPT, CLOSED ->
                    throw new IllegalStateException(id + " has nothing to do in " + status);
        }
    }

    /// Moves the end of an open allocation or ballot by closed days that it was not moved for yet.
    public void skipClosedDays() {
        if (status == SaleStatus.OPEN) {
            advanceWhileOpen();
        }
    }

    void advanceWhileOpen() {
        admission.skipClosedDays();
        if (isOver()) {
            closing().end();
            return;
        }
        deductPosSales();
        var next = admission.runDueSteps();
        if (shrinkage.shortfall() > 0) {
            next = earlier(next, now.plus(SaleTimes.RETURN_INTERVAL));
        }
        if (!shrinkage.confirmed()) {
            effects.commands().add(requesting().reduceAllotment());
        }
        if (growsTo != null) {
            effects.commands().add(requesting().allotStock());
        }
        dueAt = current().awaitsUnits() ? earlier(next, now.plus(SaleTimes.REPLY_TIMEOUT)) : next;
    }

    /// Takes as many units sold at the POS out of the plan as is possible now.
    void deductPosSales() {
        int missing = Math.min(shrinkage.shortfall(), plan.quantity());
        int units = missing == 0 ? 0 : admission.lose(missing);
        if (units > 0) {
            plan = plan.withQuantity(plan.quantity() - units);
            shrinkage = shrinkage.leavingPlan(units);
            if (growsTo != null) {
                growsTo -= units;
            }
        }
    }

    /// Returns whether the sale was closed or its end has passed, even if the polling job is late.
    public boolean isOver() {
        return current().isOver(now);
    }

    boolean hasReturnedUnits() {
        return status == SaleStatus.RETURNING || status == SaleStatus.CLOSED;
    }

    /// Returns the sale as it was before this transaction.
    public Sale stored() {
        return stored;
    }

    public Sale current() {
        return new Sale(
                id,
                stored.kind(),
                plan,
                wine,
                unitMl,
                leftover,
                status,
                opensAt,
                requests,
                growsTo,
                available,
                shrinkage,
                offers,
                cancellation,
                dueAt,
                stored.createdAt(),
                deletedAt,
                item);
    }

    public SaleEffects effects() {
        return effects;
    }
}
