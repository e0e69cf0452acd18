package com.winemall.order.sales.web;

import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.starter.web.input.StrictBody;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/// The quantity of an allocation request or grant.
///
/// @param quantity the number of units to request or grant
public record NewAllocationRequest(
        @NotNull @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer quantity) implements StrictBody {}
