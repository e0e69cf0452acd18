package com.winemall.order.sales.core.rules;

import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.util.Optional;

/// Takes a sale from its end to the return of its units: it waits for the orders of all admissions,
/// grants allocation requests, and distributes the leftover units.
public record ClosingRules(LockedSale sale) {

    /// Chooses where the units go that neither admissions nor allocation requests have taken.
    public Optional<SaleRejection> choose(Leftover next) {
        if (sale.hasReturnedUnits()) {
            return SaleRejection.wrongStatus("The leftover units have left the sale");
        }
        if (sale.cancellation != null) {
            return SaleRejection.wrongStatus(
                    "The sale was cancelled, so its leftover units return to stock");
        }
        sale.leftover = next;
        reconsiderKeptUnits();
        return Optional.empty();
    }

    void end() {
        if (sale.status == SaleStatus.OPEN) {
            sale.status = SaleStatus.CLOSING;
            continueClosing();
        } else {
            returnUnits();
        }
    }

    /// Units that an allocation has requested are also meant for its requests, so it waits for
    /// them. A closed pool cannot grow; such units are returned with the leftover units.
    void continueClosing() {
        if (sale.admission.storesAdmissionsLater()) {
            sale.growsTo = null;
            sale.dueAt = null;
        } else if (sale.growsTo == null) {
            admissionsStored();
            distributeLeftover();
        } else {
            sale.requesting().send(sale.requesting().allotStock());
        }
    }

    /// Every admission has its order. A pool closes by itself at the end, so it may report this
    /// before the polling job has ended the sale.
    public void admissionsStored() {
        if (sale.status == SaleStatus.OPEN || sale.status == SaleStatus.CLOSING) {
            sale.status = SaleStatus.SETTLED;
            sale.growsTo = null;
            sale.dueAt = sale.now;
            sale.admission.settled();
        }
    }

    /// A release cannot take the leftover units of an allocation while it is getting its own units,
    /// or after its end.
    void distributeLeftover() {
        sale.deductPosSales();
        boolean isGranting = sale.cancellation == null && sale.grantPolicy.grant();
        var targetRelease = sale.leftover.itemId();
        var target =
                targetRelease == null || sale.admission.free() == 0
                        ? null
                        : sale.records.statusOf(targetRelease);
        boolean isForStaff =
                sale.leftover.to() == Leftover.Destination.STAFF
                        || (target != null && target.isOver());
        if (isGranting || sale.admission.awaitsOrders() || target == SaleStatus.ALLOTTING) {
            sale.status = SaleStatus.SETTLED;
            sale.dueAt = sale.now.plus(SaleTimes.RETURN_INTERVAL);
        } else if (isForStaff && sale.admission.free() > 0) {
            sale.status = SaleStatus.KEPT;
            sale.dueAt = null;
        } else {
            returnUnits();
        }
    }

    void reconsiderKeptUnits() {
        if (sale.status == SaleStatus.KEPT) {
            distributeLeftover();
        }
    }

    void returnUnits() {
        if (sale.cancellation == null) {
            sale.grantPolicy.end();
        }
        sale.status = SaleStatus.RETURNING;
        sale.growsTo = null;
        sale.requesting().send(sale.requesting().returnAllotment());
    }
}
