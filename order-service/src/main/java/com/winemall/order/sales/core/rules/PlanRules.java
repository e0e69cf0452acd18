package com.winemall.order.sales.core.rules;

import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.Shrinkage;
import java.util.Optional;

/// Changes the plan of a sale, and writes off its broken units (ADR 20).
public record PlanRules(LockedSale sale) {

    /// Changes the plan. Once the allotment is requested, the wine and the price stay. A larger
    /// quantity then counts when product-service has set the units aside. A smaller one counts at
    /// once, and the other units go back to the stock.
    public Optional<SaleRejection> replan(SalePlan next) {
        var rejection = checkChangeTo(next);
        if (rejection.isPresent()) {
            return rejection;
        }
        if (sale.status == SaleStatus.SCHEDULED) {
            sale.plan = next;
            sale.opensAt = sale.requesting().opening();
            sale.requesting().newRequest();
            sale.requesting().earmark();
            return Optional.empty();
        }
        int fewer = sale.plan.quantity() - next.quantity();
        rejection = fewer > 0 ? shrinkTo(sale.shrinkage.returning(fewer)) : Optional.empty();
        rejection = rejection.or(() -> sale.admission.adjustTo(next));
        if (rejection.isEmpty() && sale.status == SaleStatus.OPEN) {
            if (fewer < 0) {
                sale.growsTo = next.quantity();
                sale.requesting().newRequest();
            }
            sale.advanceWhileOpen();
        }
        return rejection;
    }

    Optional<SaleRejection> checkChangeTo(SalePlan next) {
        if (sale.isOver()) {
            return SaleRejection.wrongStatus("The plan cannot change after the end");
        }
        boolean grows = next.quantity() > sale.plan.quantity();
        if (sale.status == SaleStatus.ALLOTTING && grows) {
            return allotmentInProgress();
        }
        if (sale.status != SaleStatus.SCHEDULED && !next.hasWineAndPriceOf(sale.plan)) {
            return SaleRejection.wrongStatus(
                    "The units are set aside, so the wine and the price stay");
        }
        return sale.admission
                .checkChangeTo(next)
                .or(() -> worseningBy(next).filter(_ -> sale.admission.hasEntrants()));
    }

    /// Returns the first term that the new plan makes worse for entrants. Staff could otherwise let
    /// the first places fail until the turn of a friend has come.
    private Optional<SaleRejection> worseningBy(SalePlan next) {
        var ofShop = sale.context.timeToPay();
        if (next.timeToPay(ofShop).compareTo(sale.plan.timeToPay(ofShop)) < 0) {
            return SaleRejection.againstEntrants(
                    "paymentWindow", "The time to pay can only become longer");
        }
        if (next.endsAt().isBefore(sale.plan.endsAt())) {
            return SaleRejection.againstEntrants("endsAt", "The end can only become later");
        }
        if (!next.hasAllMethodsOf(sale.plan)) {
            return SaleRejection.againstEntrants(
                    "paymentMethods", "Payment methods can only be added");
        }
        // A wine that still lacks its units has taken no entries.
        return sale.status == SaleStatus.OPEN && next.quantity() < sale.plan.quantity()
                ? SaleRejection.againstEntrants(
                        "quantity", "The quantity can only grow; write broken bottles off")
                : Optional.empty();
    }

    /// Writes off units of the sale that have broken or are missing. They leave the stock without
    /// being for sale in between.
    public Optional<SaleRejection> writeOff(int units, String reason) {
        if (sale.status == SaleStatus.SCHEDULED) {
            return SaleRejection.wrongStatus(
                    "The sale is only planned: lower its quantity, then correct the stock");
        }
        if (sale.hasReturnedUnits()) {
            return SaleRejection.wrongStatus(
                    "The leftover units have left the sale; correct the stock instead");
        }
        var rejection = shrinkTo(sale.shrinkage.writingOff(units, reason, sale.now));
        if (rejection.isEmpty() && sale.status == SaleStatus.OPEN) {
            sale.advanceWhileOpen();
        } else if (rejection.isEmpty()) {
            sale.effects.commands().add(sale.requesting().reduceAllotment());
            sale.closing().reconsiderKeptUnits();
        }
        return rejection;
    }

    /// The sale stops promising the units before product-service takes them, so every order finds
    /// its units whenever that happens.
    private Optional<SaleRejection> shrinkTo(Shrinkage next) {
        if (sale.status == SaleStatus.ALLOTTING || sale.growsTo != null) {
            return allotmentInProgress();
        }
        int fewer = next.units() - sale.shrinkage.units();
        var rejection = sale.admission.shrink(fewer);
        if (rejection.isEmpty()) {
            sale.plan = sale.plan.withQuantity(sale.plan.quantity() - fewer);
            sale.shrinkage = next;
        }
        return rejection;
    }

    private static Optional<SaleRejection> allotmentInProgress() {
        return SaleRejection.wrongStatus("Units are being set aside; try again in a moment");
    }
}
