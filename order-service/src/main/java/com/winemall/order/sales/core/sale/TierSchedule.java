package com.winemall.order.sales.core.sale;

import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.pool.Wave.Holdback;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Computes from the tiers when a customer can enter a release, and how many units the customer can
/// have. A customer in two tiers gets the earlier opening and the higher limit, not the sum of the
/// limits.
///
/// @param release the release, whose tiers are in opening order, with the last open to all
///   customers
public record TierSchedule(Sale release) {

    /// Units that are kept for tiers that have not opened yet.
    public long holdbackUnitsAt(Instant now) {
        return holdbacks().stream()
                .filter(holdback -> now.isBefore(holdback.until()))
                .findFirst()
                .map(Holdback::units)
                .orElse(0L);
    }

    /// Returns the opening and the limits for this customer, or null if the release has no tiers.
    public @Nullable Wave of(Eligibility customer) {
        return tiers().isEmpty()
                ? null
                : new Wave(perCustomer(customer), opensTo(customer), holdbacks());
    }

    public Instant opensTo(Eligibility customer) {
        return tiers().stream()
                .filter(tier -> tier.includes(customer))
                .findFirst()
                // The first tier opens with the release, which an operator may have opened earlier
                // than planned.
                .filter(tier -> !tier.equals(tiers().getFirst()))
                .map(Tier::opensAt)
                .orElse(release.opensAt());
    }

    public int perCustomer(Eligibility customer) {
        return highestLimit(tier -> tier.includes(customer));
    }

    public int perCustomerMax() {
        return highestLimit(_ -> true);
    }

    private int highestLimit(Predicate<Tier> filter) {
        int ofRelease = release.plan().perCustomer();
        return tiers().stream()
                .filter(filter)
                .mapToInt(tier -> Objects.requireNonNullElse(tier.perCustomer(), ofRelease))
                .max()
                .orElse(ofRelease);
    }

    private List<Holdback> holdbacks() {
        List<Holdback> all = new ArrayList<>();
        long remaining = release.plan().quantity();
        for (int i = 1; i < tiers().size(); i++) {
            var quantity = tiers().get(i - 1).quantity();
            remaining = quantity == null ? 0 : Math.max(0, remaining - quantity);
            all.add(new Holdback(tiers().get(i).opensAt(), remaining));
        }
        return all;
    }

    private List<Tier> tiers() {
        return release.plan().tiers();
    }
}
