package com.winemall.orchestrator.saga;

import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param chargeMin the payment provider's minimum charge, in minor units. If a coupon leaves less
///   to pay, the order is free
@Validated
@ConfigurationProperties("winemall.payments")
public record ChargeSettings(@DefaultValue("100") @Min(1) long chargeMin) {}
