package com.winemall.product.discounts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.product.wine.WineType;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.input.StrictBody;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to create or replace an automatic discount.
///
/// @param name the name that customers see
/// @param percent the discount, in percent
/// @param minimumBottles the bottles of the selected wines that an order needs; at least 2 without
///   a `groupId`
/// @param wines the wines that count towards the minimum and get the discount, with up to 1,000
///   product IDs
/// @param groupId the customer group that gets the discount; omit it for all customers
/// @param validFrom the start time; omit it to start now
/// @param validUntil the exclusive end time; omit it for no end
record NewDiscountRule(
        @NotNull @Valid DiscountName name,
        @Min(1) @Max(100) int percent,
        @Min(1) @Max(999) int minimumBottles,
        @NotNull WineSelection wines,
        @Nullable UUID groupId,
        @Nullable Instant validFrom,
        @Nullable Instant validUntil)
        implements StrictBody {

    private static final int PRODUCTS_MAX = 1_000;
    private static final List<String> TYPES =
            WineType.wines().stream().map(WineType::name).toList();

    /// @param kept the wines that the rule already has. They may have been archived or deleted
    ///   since, which must not keep the rule from being edited
    List<InvalidField> violations(ProductsById products, Set<ProductId> kept) {
        List<InvalidField> violations = new ArrayList<>();
        if (validFrom != null && validUntil != null && !validUntil.isAfter(validFrom)) {
            violations.add(new InvalidField("validUntil", "must be after validFrom"));
        }
        // That is a price reduction, which has to be stated against the lowest recent price
        // (Directive 98/6/EC, article 6a). Only the price history knows that price.
        if (minimumBottles == 1 && groupId == null) {
            violations.add(
                    new InvalidField(
                            "minimumBottles",
                            "must be at least 2 for all customers; change the price instead"));
        }
        for (int i = 0; i < wines.types().size(); i++) {
            if (!TYPES.contains(wines.types().get(i))) {
                violations.add(
                        new InvalidField(
                                "wines.types[" + i + "]",
                                "must be one of " + String.join(", ", TYPES)));
            }
        }
        var ids = wines.productIds();
        if (ids.size() > PRODUCTS_MAX) {
            violations.add(
                    new InvalidField(
                            "wines.productIds", "must have at most " + PRODUCTS_MAX + " wines"));
            return violations;
        }
        for (int i = 0; i < ids.size(); i++) {
            if (!kept.contains(ids.get(i))) {
                products.violation("wines.productIds[" + i + "]", ids.get(i))
                        .ifPresent(violations::add);
            }
        }
        return violations;
    }

    DiscountRuleView withId(UUID id) {
        var selection =
                new WineSelection(
                        wines.types().stream().distinct().toList(),
                        wines.productIds().stream().distinct().toList());
        return new DiscountRuleView(
                id,
                name.text(),
                percent,
                minimumBottles,
                selection,
                groupId == null ? null : new CustomerGroupId(groupId),
                validFrom,
                validUntil);
    }
}
