package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.ProductId;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleRefusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Decides whether the entries of a ballot can change. The caller keeps the offer from being locked
/// meanwhile. The stored step counts besides the time, because the clocks of instances differ.
public record BallotEntryRules(Offer offer, Ballot progress, Instant now) {

    /// Returns why no entry can be made, changed or withdrawn.
    public Optional<SaleRefusal> whyClosed() {
        var until = BallotTerms.of(offer).entriesUntil();
        return progress.step() == Ballot.Step.ENTERING && now.isBefore(until)
                ? Optional.empty()
                : Optional.of(new SaleRefusal.Ended(until));
    }

    /// @param units the units requested per item
    /// @param packSizes the bottles in one unit of each wine
    public Optional<SaleRefusal> whyNot(List<Integer> units, ToIntFunction<ProductId> packSizes) {
        return whyClosed().or(() -> whyNotOffered(units, packSizes));
    }

    /// The minimum yields to what one customer can win of the wines that are open.
    private Optional<SaleRefusal> whyNotOffered(
            List<Integer> units, ToIntFunction<ProductId> packSizes) {
        int bottles = 0;
        int possible = 0;
        for (int i = 0; i < units.size(); i++) {
            var item = offer.items().get(i);
            var plan = item.plan();
            int asked = units.get(i);
            if (asked > plan.perCustomer()) {
                return Optional.of(
                        new SaleRefusal.MoreThanTheShare(plan.productId(), plan.perCustomer()));
            }
            if (item.isOpen(now)) {
                int size = packSizes.applyAsInt(plan.productId());
                bottles += size * Math.min(asked, plan.quantity());
                possible += size * Math.min(plan.perCustomer(), plan.quantity());
            } else if (asked > 0) {
                return Optional.of(
                        item.status().isOver()
                                ? new SaleRefusal.Ended(now)
                                : new SaleRefusal.NotOpen(item.opensAt()));
            }
        }
        int minimum = Math.min(offer.first().plan().minimumBottles(), possible);
        return bottles < minimum
                ? Optional.of(new SaleRefusal.FewerThanTheMinimum(minimum))
                : Optional.empty();
    }

    public Optional<SaleRefusal> whyNoExclusions() {
        return whyNoReadmissions()
                .or(() ->
                        now.isBefore(BallotTerms.of(offer).exclusionsUntil())
                                ? Optional.empty()
                                : SaleRefusal.wrongStatus(
                                        "The list closes too soon for the customer to object to an exclusion"));
    }

    public Optional<SaleRefusal> whyNoReadmissions() {
        return progress.step() == Ballot.Step.ENTERING
                        && now.isBefore(BallotTerms.of(offer).listClosesAt())
                ? Optional.empty()
                : SaleRefusal.wrongStatus("The list of lots has closed, and cannot change");
    }
}
