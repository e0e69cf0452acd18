package com.winemall.product.discounts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.WineSelection;
import java.time.Instant;
import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An automatic discount.
///
/// @param id the discount rule ID
/// @param name the name that customers see
/// @param percent the discount, in percent
/// @param minimumBottles the bottles of the selected wines that an order needs
/// @param wines the wines that count towards the minimum and get the discount
/// @param groupId the customer group that gets the discount; absent for all customers
/// @param validFrom the start time; absent if the rule applies from its creation
/// @param validUntil the exclusive end time; absent if the rule does not end
record DiscountRuleView(
        UUID id,
        LocalizedText name,
        int percent,
        int minimumBottles,
        WineSelection wines,
        @Nullable CustomerGroupId groupId,
        @Nullable Instant validFrom,
        @Nullable Instant validUntil) {

    boolean appliesTo(Collection<CustomerGroupId> groups, Instant now) {
        return (groupId == null || groups.contains(groupId))
                && (validFrom == null || !now.isBefore(validFrom))
                && (validUntil == null || now.isBefore(validUntil));
    }

    Rule rule() {
        return new Rule(name, percent, minimumBottles, wines);
    }
}
