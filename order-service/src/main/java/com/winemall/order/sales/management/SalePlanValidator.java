package com.winemall.order.sales.management;

import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns the body of a request into valid plans, one for each wine.
@Component
class SalePlanValidator {

    private final Beacon beacon;
    private final PackSizeRepository packSizes;
    private final SaleHolidayPolicy holidayPolicy;
    private final Clock clock;

    SalePlanValidator(
            Beacon beacon,
            PackSizeRepository packSizes,
            SaleHolidayPolicy holidayPolicy,
            Clock clock) {
        this.beacon = beacon;
        this.packSizes = packSizes;
        this.holidayPolicy = holidayPolicy;
        this.clock = clock;
    }

    List<SalePlan> plansOf(SaleKind kind, NewSale body) {
        return NewSale.requireValid(kind, requireWines(body.plans(beacon)), clock.instant());
    }

    /// @param productId the wine whose numbers change, or null for the first one
    List<SalePlan> plansAfter(Offer offer, SalePatch body, @Nullable UUID productId) {
        var plans =
                NewSale.requireValid(
                        offer.first().kind(),
                        requireWines(body.applyTo(offer, productId, beacon)),
                        clock.instant());
        holidayPolicy.checkChange(offer.leading(), plans.getFirst());
        return plans;
    }

    /// A sale's order may have a single line, and goods are sold only with wine.
    private List<SalePlan> requireWines(List<SalePlan> plans) {
        if (plans.stream().anyMatch(it -> packSizes.isGoods(it.productId()))) {
            throw ProblemException.invalid("productId", "must be a wine: sales cannot offer goods");
        }
        return plans;
    }
}
