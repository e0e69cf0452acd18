package com.winemall.order.sales.allocation;

import com.winemall.contracts.ProductId;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the merchant decides about an allocation, beside its list.
///
/// @param price of one unit in minor units; absent for the list price, until that is known
/// @param startsAt when the offers are sent
/// @param endsAt until when customers can take their shares
/// @param paymentWindow time to pay for units that were granted or given; absent for the shop's
public record AllocationPlan(
        String name,
        ProductId productId,
        int quantity,
        @Nullable Long price,
        Instant startsAt,
        Instant endsAt,
        @Nullable Duration paymentWindow) {

    AllocationPlan with(int units, @Nullable Long unitPrice) {
        return new AllocationPlan(
                name, productId, units, unitPrice, startsAt, endsAt, paymentWindow);
    }

    AllocationPlan between(Instant start, Instant end) {
        return new AllocationPlan(name, productId, quantity, price, start, end, paymentWindow);
    }

    /// Whether an allotment for the other plan is one for this plan, if perhaps too small.
    boolean canGrowFrom(AllocationPlan other) {
        return productId.equals(other.productId)
                && quantity >= other.quantity
                && Objects.equals(price, other.price);
    }

    /// Whether what the offers of the other plan say still holds.
    boolean keepsTheOffersOf(AllocationPlan other) {
        return name.equals(other.name)
                && startsAt.equals(other.startsAt)
                && !endsAt.isBefore(other.endsAt);
    }
}
