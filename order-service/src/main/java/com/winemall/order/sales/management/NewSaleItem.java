package com.winemall.order.sales.management;

import com.winemall.contracts.ProductId;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.Tier;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A wine to offer in a sale.
///
/// @param productId the product ID
/// @param quantity the number of units (bottles or cases) in the sale
/// @param price the unit price, in minor units of the shop's currency; defaults to the list price
/// @param perCustomer the purchase limit per customer, in units; defaults to the sale's limit
/// @param tiers the wine's limits, one element per sale tier; defaults to the limits of the sale's
///   tiers
record NewSaleItem(
        @NotNull UUID productId,
        @NotNull @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
        @Nullable @Min(1) @Max(NewSale.PRICE_MAX) Long price,
        @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer,
        @Nullable @Size(max = NewSale.TIERS_MAX) List<@Valid @NotNull ItemTier> tiers) {

    /// @param offer the plan with the items' shared terms and defaults
    SalePlan planIn(SalePlan offer) {
        var itemTiers = new ArrayList<>(offer.tiers());
        if (tiers != null) {
            if (tiers.size() != itemTiers.size()) {
                throw ProblemException.invalid("items", "must have as many tiers as the sale");
            }
            for (int i = 0; i < itemTiers.size(); i++) {
                itemTiers.set(i, tiers.get(i).in(itemTiers.get(i)));
            }
        }
        int limit = Objects.requireNonNullElse(perCustomer, offer.perCustomer());
        return offer.forWine(new ProductId(productId), quantity, price, limit, itemTiers);
    }

    /// One wine's limits in an access tier.
    ///
    /// @param quantity the units on sale until the next tier opens
    /// @param perCustomer the purchase limit per customer, in units
    record ItemTier(
            @Nullable @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
            @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer) {

        Tier in(Tier shared) {
            return shared.with(quantity, perCustomer);
        }
    }
}
