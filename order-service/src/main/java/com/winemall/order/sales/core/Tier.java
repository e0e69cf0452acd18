package com.winemall.order.sales.core;

import com.winemall.tokens.Grade;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// A wave of a sale event: who can enter from when on.
///
/// @param grade absent for all customers
/// @param quantity units for sale until the next tier opens; absent for all that are left
/// @param perCustomer units that one customer may have; absent for the event's limit
public record Tier(
        @Nullable Grade grade,
        @NotNull Instant opensAt,
        @Nullable @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
        @Nullable @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer perCustomer) {

    boolean includes(Grade customer) {
        return grade == null || grade == customer;
    }

    Tier inMicros() {
        return new Tier(grade, opensAt.truncatedTo(ChronoUnit.MICROS), quantity, perCustomer);
    }
}
