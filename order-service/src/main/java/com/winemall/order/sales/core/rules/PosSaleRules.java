package com.winemall.order.sales.core.rules;

import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;

/// Makes a sale follow what the POS has sold of its units.
record PosSaleRules(LockedSale sale) {

    /// A planned sale becomes smaller. If its list does not allow that, it waits for new units.
    void apply(EarmarkSoldAtPos reply) {
        var next = sale.plan.withQuantity(Math.min(sale.plan.quantity(), reply.requested()));
        if (sale.admission.checkChangeTo(next).isEmpty()) {
            sale.plan = next;
            sale.available =
                    sale.available == null
                            ? null
                            : Integer.valueOf(Math.min(sale.available, reply.quantity()));
        } else {
            sale.allotment().newRequest();
        }
        sale.allotment().earmark();
    }

    /// A sale that does not know of its allotment yet follows when it opens.
    void apply(AllotmentSoldAtPos reply) {
        sale.shrinkage = sale.shrinkage.soldAtPos(reply.quantity());
        switch (sale.status) {
            case OPEN -> sale.advanceWhileOpen();
            case SETTLED -> reducePlan();
            case KEPT -> sale.closing().distributeLeftover();
            case SCHEDULED, ALLOTTING, CLOSING, RETURNING, CLOSED -> {}
        }
    }

    /// Takes as much of the shortfall out of the plan as is possible now.
    void reducePlan() {
        int missing = Math.min(sale.shrinkage.shortfall(), sale.plan.quantity());
        int units = missing == 0 ? 0 : sale.admission.lose(missing);
        if (units > 0) {
            sale.plan = sale.plan.withQuantity(sale.plan.quantity() - units);
            sale.shrinkage = sale.shrinkage.leavingPlan(units);
            if (sale.growsTo != null) {
                sale.growsTo -= units;
            }
        }
    }
}
