package com.winemall.order.sales.core.sale;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.tokens.Grade;
import io.soabase.recordbuilder.core.RecordBuilder;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An access tier: the customers who can enter a release from a given time.
///
/// @param grade the eligible customer grade; absent for all customers or a group
/// @param opensAt when the tier opens
/// @param quantity the units on sale until the next tier opens; defaults to all remaining units
/// @param perCustomer the purchase limit per customer, in units; defaults to the release's limit
/// @param groupId the eligible customer group's ID, instead of a grade
@RecordBuilder
public record Tier(
        @Nullable Grade grade,
        @NotNull Instant opensAt,
        @Nullable @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
        @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer,
        @Nullable UUID groupId)
        implements TierBuilder.With {

    boolean includes(Eligibility customer) {
        if (groupId != null) {
            return customer.groups().contains(new CustomerGroupId(groupId));
        }
        return grade == null || grade == customer.grade();
    }

    /// Returns this tier with the numbers of another wine.
    public Tier with(@Nullable Integer units, @Nullable Integer limit) {
        return with().quantity(units).perCustomer(limit).build();
    }

    Tier inMicros() {
        return withOpensAt(opensAt.truncatedTo(ChronoUnit.MICROS));
    }
}
