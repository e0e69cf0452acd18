package com.winemall.coupon.campaign;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A request to replace the dates and limits of a discount code.
///
/// @param minimumSubtotal the minimum order subtotal at list prices, in minor units of the shop's
///   currency; absent if there is none
/// @param usesMax the maximum number of orders with this code, including earlier ones; absent if
///   unlimited
/// @param usesPerCustomer the maximum number of orders with this code per mailbox, which then has
///   to be confirmed; absent if unlimited
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period; absent if valid until closed
record DiscountCodeLimits(
        @Min(0) @Nullable Long minimumSubtotal,
        @Min(1) @Max(Campaign.QUANTITY_MAX) @Nullable Integer usesMax,
        @Min(1) @Nullable Integer usesPerCustomer,
        @Nullable Instant validFrom,
        @Nullable Instant validUntil) {}
