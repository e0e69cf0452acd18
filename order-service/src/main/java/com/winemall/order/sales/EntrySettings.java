package com.winemall.order.sales;

import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param simulatedIneligibleRate share of customers that the simulated eligibility check refuses
@Validated
@ConfigurationProperties("winemall.events")
public record EntrySettings(
        @DefaultValue("0") @DecimalMin("0") @DecimalMax("1") double simulatedIneligibleRate) {}
