package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.ProductId;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleRejection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Decides whether the entries of a ballot can change. The caller keeps the offer from being locked
/// meanwhile. The stored step counts besides the time, because the clocks of instances differ.
public record BallotEntryRules(Offer offer, Ballot progress, Instant now) {

    /// Returns why no entry can be made, changed or withdrawn.
    public Optional<SaleRejection> checkOpen() {
        var until = BallotTerms.of(offer).entriesUntil();
        return progress.step() == Ballot.Step.ENTERING && now.isBefore(until)
                ? Optional.empty()
                : Optional.of(new SaleRejection.Ended(until));
    }

    /// @param units the units requested per item
    /// @param packSizes the bottles in one unit of each wine
    public Optional<SaleRejection> checkEntry(
            List<Integer> units, ToIntFunction<ProductId> packSizes) {
        return checkOpen().or(() -> checkOffered(units, packSizes));
    }

    /// Checks an entry for the most units of each wine that is open, or of all if none is.
    public Optional<SaleRejection> checkLargestEntry(ToIntFunction<ProductId> packSizes) {
        boolean isAnyOpen = offer.items().stream().anyMatch(it -> it.isOpen(now));
        return checkEntry(
                offer.items().stream()
                        .map(it -> isAnyOpen && !it.isOpen(now) ? 0 : it.plan().perCustomer())
                        .toList(),
                packSizes);
    }

    /// The minimum yields to what one customer can win of the wines that are open.
    private Optional<SaleRejection> checkOffered(
            List<Integer> units, ToIntFunction<ProductId> packSizes) {
        int bottles = 0;
        int possible = 0;
        for (int i = 0; i < units.size(); i++) {
            var item = offer.items().get(i);
            var plan = item.plan();
            int requested = units.get(i);
            if (requested > plan.perCustomer()) {
                return Optional.of(
                        new SaleRejection.MoreThanTheShare(plan.productId(), plan.perCustomer()));
            }
            if (item.isOpen(now)) {
                int size = packSizes.applyAsInt(plan.productId());
                bottles += size * Math.min(requested, plan.quantity());
                possible += size * Math.min(plan.perCustomer(), plan.quantity());
            } else if (requested > 0) {
                return Optional.of(
                        item.status().isOver()
                                ? new SaleRejection.Ended(now)
                                : new SaleRejection.NotOpen(item.opensAt()));
            }
        }
        int minimum = Math.min(offer.first().plan().minimumBottles(), possible);
        return bottles < minimum
                ? Optional.of(new SaleRejection.FewerThanTheMinimum(minimum))
                : Optional.empty();
    }

    public Optional<SaleRejection> checkExclusion() {
        return checkReadmission()
                .or(() ->
                        now.isBefore(BallotTerms.of(offer).exclusionsUntil())
                                ? Optional.empty()
                                : SaleRejection.wrongStatus(
                                        "The list closes too soon for the customer to object to an exclusion"));
    }

    public Optional<SaleRejection> checkReadmission() {
        return progress.step() == Ballot.Step.ENTERING
                        && now.isBefore(BallotTerms.of(offer).listClosesAt())
                ? Optional.empty()
                : SaleRejection.wrongStatus("The list of lots has closed, and cannot change");
    }
}
