package com.winemall.order.sales.core.rules;

import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRefusal;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Shrinkage;
import java.util.Optional;

/// Changes the plan of a sale, and writes off its broken units (ADR 58).
public record PlanRules(LockedSale sale) {

    /// Changes the plan. Once the allotment is requested, the wine and the price stay. A larger
    /// quantity then counts when product-service has set the units aside. A smaller one counts at
    /// once, and the other units go back to the stock.
    public Optional<SaleRefusal> replan(SalePlan next) {
        var refusal = whyNotChangedTo(next);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (sale.status == SaleStatus.SCHEDULED) {
            sale.plan = next;
            sale.opensAt = sale.allotment().opening();
            sale.allotment().newRequest();
            sale.allotment().earmark();
            return Optional.empty();
        }
        int fewer = sale.plan.quantity() - next.quantity();
        refusal = fewer > 0 ? shrinkTo(sale.shrinkage.givingBack(fewer)) : Optional.empty();
        refusal = refusal.or(() -> sale.admission.adjustTo(next));
        if (refusal.isEmpty() && sale.status == SaleStatus.OPEN) {
            if (fewer < 0) {
                sale.growsTo = next.quantity();
                sale.allotment().newRequest();
            }
            sale.keepOpen();
        }
        return refusal;
    }

    Optional<SaleRefusal> whyNotChangedTo(SalePlan next) {
        if (sale.isOver()) {
            return SaleRefusal.wrongStatus("The plan cannot change after the end");
        }
        boolean grows = next.quantity() > sale.plan.quantity();
        if (sale.status == SaleStatus.ALLOTTING && grows) {
            return unitsAreOnTheirWay();
        }
        if (sale.status != SaleStatus.SCHEDULED && !next.hasWineAndPriceOf(sale.plan)) {
            return SaleRefusal.wrongStatus(
                    "The units are set aside, so the wine and the price stay");
        }
        return sale.admission
                .whyNotChangedTo(next)
                .or(() -> worseningBy(next).filter(_ -> sale.admission.hasEntrants()));
    }

    /// Returns the first term that the new plan makes worse for entrants. Staff could otherwise let
    /// the first places fail until the turn of a friend has come.
    private Optional<SaleRefusal> worseningBy(SalePlan next) {
        var ofShop = sale.context.timeToPay();
        if (next.timeToPay(ofShop).compareTo(sale.plan.timeToPay(ofShop)) < 0) {
            return SaleRefusal.againstEntrants(
                    "paymentWindow", "The time to pay can only become longer");
        }
        if (next.endsAt().isBefore(sale.plan.endsAt())) {
            return SaleRefusal.againstEntrants("endsAt", "The end can only become later");
        }
        if (!next.hasAllMethodsOf(sale.plan)) {
            return SaleRefusal.againstEntrants(
                    "paymentMethods", "Payment methods can only be added");
        }
        // A wine that still lacks its units has taken no entries.
        return sale.status == SaleStatus.OPEN && next.quantity() < sale.plan.quantity()
                ? SaleRefusal.againstEntrants(
                        "quantity", "The quantity can only grow; write broken bottles off")
                : Optional.empty();
    }

    /// Writes off units of the sale that have broken or are missing. They leave the stock without
    /// being for sale in between.
    public Optional<SaleRefusal> writeOff(int units, String reason) {
        if (sale.status == SaleStatus.SCHEDULED) {
            return SaleRefusal.wrongStatus(
                    "The sale is only planned: lower its quantity, then correct the stock");
        }
        if (sale.hasReturnedUnits()) {
            return SaleRefusal.wrongStatus("The leftover units have left the sale; correct the stock instead");
        }
        var refusal = shrinkTo(sale.shrinkage.writingOff(units, reason, sale.now));
        if (refusal.isEmpty() && sale.status == SaleStatus.OPEN) {
            sale.keepOpen();
        } else if (refusal.isEmpty()) {
            sale.effects.commands().add(sale.allotment().reduceAllotment());
            sale.closing().reconsiderKeptUnits();
        }
        return refusal;
    }

    /// The sale stops promising the units before product-service takes them, so every order finds
    /// its units whenever that happens.
    private Optional<SaleRefusal> shrinkTo(Shrinkage next) {
        if (sale.status == SaleStatus.ALLOTTING || sale.growsTo != null) {
            return unitsAreOnTheirWay();
        }
        int fewer = next.units() - sale.shrinkage.units();
        var refusal = sale.admission.shrink(fewer);
        if (refusal.isEmpty()) {
            sale.plan = sale.plan.withQuantity(sale.plan.quantity() - fewer);
            sale.shrinkage = next;
        }
        return refusal;
    }

    private static Optional<SaleRefusal> unitsAreOnTheirWay() {
        return SaleRefusal.wrongStatus("Units are being set aside; try again in a moment");
    }
}
