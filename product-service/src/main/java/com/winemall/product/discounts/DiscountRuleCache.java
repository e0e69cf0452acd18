package com.winemall.product.discounts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.stereotype.Component;

/// Caches the discount rules, so that orders need no query for them. A change that was made through
/// another instance takes effect here within a second.
@Component
class DiscountRuleCache {

    private static final Duration TTL = Duration.ofSeconds(1);

    private final DiscountRuleRepository rules;
    private final AtomicReference<Snapshot> snapshot = new AtomicReference<>(Snapshot.expired());

    DiscountRuleCache(DiscountRuleRepository rules) {
        this.rules = rules;
    }

    /// Returns the rules that apply now to a member of these groups.
    List<Rule> rulesFor(Collection<CustomerGroupId> groups, Instant now) {
        return current(now).stream()
                .filter(it -> it.appliesTo(groups, now))
                .map(DiscountRuleView::rule)
                .toList();
    }

    /// Call this after a change has been committed.
    void invalidate() {
        snapshot.set(Snapshot.expired());
    }

    private List<DiscountRuleView> current(Instant now) {
        var last = Objects.requireNonNull(snapshot.get());
        if (Duration.between(last.readAt(), now).abs().compareTo(TTL) < 0) {
            return last.rules();
        }
        var stored = rules.notEnded(now);
        // Rules that were read before an invalidation must not be cached after it.
        snapshot.compareAndSet(last, new Snapshot(stored, now));
        return stored;
    }

    private record Snapshot(List<DiscountRuleView> rules, Instant readAt) {

        /// Each is a new object, so that a concurrent reload notices it.
        static Snapshot expired() {
            return new Snapshot(List.of(), Instant.EPOCH);
        }
    }
}
