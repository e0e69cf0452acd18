package com.winemall.coupon.campaign;

import com.winemall.contracts.pricing.WineSelection;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A request to create a discount code.
///
/// @param code 4 to 32 letters, digits, hyphens or underscores; case is ignored
/// @param discount the discount on an order's eligible lines, after automatic discounts
/// @param wines the wines to which the code applies; absent for all
/// @param fullPriceOnly true if the code excludes wines that are reduced, discounted automatically
///   or in a mixed case; false by default
/// @param minimumSubtotal the minimum order subtotal at list prices, in minor units of the shop's
///   currency
/// @param usesMax the maximum number of orders with this code; absent if unlimited
/// @param usesPerCustomer the maximum number of orders with this code per mailbox, which then has
///   to be confirmed; absent if unlimited
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period; absent if valid until closed
record CreateDiscountCode(
        @NotNull @Pattern(regexp = DiscountCode.FORMAT) String code,
        @NotNull @Valid Discount discount,
        @Nullable WineSelection wines,
        @Nullable Boolean fullPriceOnly,
        @Min(0) @Nullable Long minimumSubtotal,
        @Min(1) @Max(Campaign.QUANTITY_MAX) @Nullable Integer usesMax,
        @Min(1) @Nullable Integer usesPerCustomer,
        @Nullable Instant validFrom,
        @Nullable Instant validUntil) {

    EligibleLines eligibleLines() {
        return new EligibleLines(
                WineSelection.ALL.equals(wines) ? null : wines, Boolean.TRUE.equals(fullPriceOnly));
    }
}
