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
            sale.requesting().newRequest();
        }
        sale.requesting().earmark();
    }

    /// A sale that does not know of its allotment yet follows when it opens.
    void apply(AllotmentSoldAtPos reply) {
        sale.shrinkage = sale.shrinkage.soldAtPos(reply.quantity());
        switch (sale.status) {
            case OPEN -> sale.advanceWhileOpen();
            case SETTLED -> sale.deductPosSales();
            case KEPT -> sale.closing().distributeLeftover();
            case SCHEDULED, ALLOTTING, CLOSING, RETURNING, CLOSED -> {}
        }
    }
}
