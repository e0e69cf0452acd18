package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.util.Optional;

/// Decides when a sale requests its units from product-service, and applies the replies.
public record AllotmentRules(LockedSale sale) {

    void requestUnits() {
        if (sale.isOver()) {
            sale.closing().end();
        } else if (sale.status == SaleStatus.ALLOTTING) {
            requests().send(requests().allotStock());
        } else if (sale.now.isBefore(requests().allotsAt())) {
            requests().earmark();
        } else {
            requests().allot();
        }
    }

    /// Requests the sale's units again, because product-service has lost the first request.
    public void resendRequest() {
        switch (sale.status) {
            case SCHEDULED -> {
                requests().newRequest();
                requests().earmark();
            }
            case OPEN, CLOSING, SETTLED, KEPT -> {
                sale.requests++;
                sale.effects.commands().add(requests().allotStock());
                if (sale.shrinkage.reduction() > 0) {
                    sale.effects.commands().add(requests().reduceAllotment());
                }
            }
            case ALLOTTING -> sale.effects.commands().add(requests().allotStock());
            case RETURNING, CLOSED -> sale.effects.commands().add(requests().returnAllotment());
        }
    }

    /// Returns the command that reports to product-service what an allocation has promised, if the
    /// rules of this transaction may have changed that. After the end, only orders have a claim.
    public Optional<AllotmentCommand> promise() {
        if (sale.effects.log().isEmpty() || !sale.status.hasUnits()) {
            return Optional.empty();
        }
        int promised = sale.status.isOver() ? 0 : sale.plan.quantity() - sale.admission.free();
        var id = new CommandId(sale.id + "/promise/" + sale.now.toEpochMilli() + "/" + promised);
        return Optional.of(new PromiseAllotment(id, sale.id, promised, sale.now));
    }

    /// Applies a reply of product-service.
    ///
    /// @return false if it is a duplicate or replies to an earlier request; nothing has changed
    ///   then
    public boolean apply(AllotmentReply reply) {
        if (!awaits(reply)) {
            return false;
        }
        switch (reply) {
            case StockEarmarked earmarked -> earmarked(earmarked.quantity());
            case StockAllotted allotted when sale.status == SaleStatus.ALLOTTING ->
                    allotted(allotted);
            case StockAllotted allotted -> grown(allotted.quantity() - sale.shrinkage.units());
            case EarmarkSoldAtPos taken -> new PosSaleRules(sale).apply(taken);
            case AllotmentSoldAtPos taken -> new PosSaleRules(sale).apply(taken);
            case AllotmentReduced _ -> sale.shrinkage = sale.shrinkage.withConfirmed(true);
            case AllotmentRejected rejected ->
                    rejected(rejected.available() - sale.shrinkage.units());
            case AllotmentReturned returned -> {
                sale.status = SaleStatus.CLOSED;
                sale.dueAt = null;
                sale.admission.returned(returned.quantity());
            }
        }
        return true;
    }

    private boolean awaits(AllotmentReply reply) {
        if (reply instanceof AllotmentReduced reduced) {
            return !sale.shrinkage.confirmed() && reduced.quantity() >= sale.shrinkage.reduction();
        }
        if (reply instanceof AllotmentSoldAtPos taken) {
            return taken.quantity() > sale.shrinkage.taken() + sale.shrinkage.shortfall();
        }
        return switch (sale.status) {
            case SCHEDULED -> isReplyTo(reply, requests().earmarkStock());
            case ALLOTTING -> isReplyTo(reply, requests().allotStock());
            case OPEN, CLOSING ->
                    reply instanceof StockAllotted
                            ? hasMoreUnits(reply)
                                    && (sale.status == SaleStatus.OPEN || sale.growsTo != null)
                            : sale.growsTo != null && isReplyTo(reply, requests().allotStock());
            // Only an allocation keeps unsold units for long. Other sales return these with their
            // unsold units.
            case SETTLED, KEPT -> sale.stored().isAllocation() && hasMoreUnits(reply);
            case RETURNING -> isReplyTo(reply, requests().returnAllotment());
            case CLOSED -> false;
        };
    }

    /// A sale's total of allotted units only grows, so a reply with a higher total is never stale.
    private boolean hasMoreUnits(AllotmentReply reply) {
        return reply instanceof StockAllotted allotted
                && allotted.quantity() > sale.plan.quantity() + sale.shrinkage.units();
    }

    private static boolean isReplyTo(AllotmentReply reply, AllotmentCommand command) {
        return reply.commandId().equals(command.commandId());
    }

    /// The larger number counts, because replies can arrive out of order. While units are missing,
    /// the sale resends its request periodically, in case the reply about more units is lost.
    private void earmarked(int units) {
        sale.available = sale.available == null ? units : Math.max(sale.available, units);
        if (sale.available < sale.plan.quantity()) {
            requests().dueBeforeNextStage(SaleTimes.ALLOTMENT_RETRY_DELAY);
        } else if (sale.now.isBefore(requests().allotsAt())) {
            sale.dueAt = requests().allotsAt();
        } else {
            requestUnits();
        }
    }

    private void allotted(StockAllotted reply) {
        sale.plan = sale.plan.pricedAt(reply.price());
        sale.wine = reply.wine();
        sale.unitMl = reply.unitMl();
        sale.status = SaleStatus.OPEN;
        sale.offer.items().forEach(it -> it.opensAt = sale.opensAt);
        sale.available = null;
        sale.admission.allotted();
        sale.advanceWhileOpen();
    }

    private void grown(int quantity) {
        int more = quantity - sale.plan.quantity();
        sale.plan = sale.plan.withQuantity(quantity);
        sale.growsTo = sale.growsTo != null && sale.growsTo > quantity ? sale.growsTo : null;
        sale.admission.grown(more);
        continueWithUnits();
    }

    /// A sale that could not grow goes on with the units that it has. One that has none returns to
    /// its plan, and keeps the units that there are from other buyers.
    private void rejected(int units) {
        sale.available = units;
        if (sale.status == SaleStatus.ALLOTTING) {
            sale.status = SaleStatus.SCHEDULED;
            sale.opensAt = requests().opening();
            // The reply about more units will carry the id of this command.
            sale.effects.commands().add(requests().earmarkStock());
            requests().dueBeforeNextStage(SaleTimes.ALLOTMENT_RETRY_DELAY);
        } else {
            sale.growsTo = null;
            continueWithUnits();
        }
    }

    private void continueWithUnits() {
        if (sale.status == SaleStatus.OPEN) {
            sale.advanceWhileOpen();
        } else {
            sale.closing().continueClosing();
        }
    }

    private AllotmentRequestRules requests() {
        return sale.requesting();
    }
}
