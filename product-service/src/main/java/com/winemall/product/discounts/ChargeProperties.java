package com.winemall.product.discounts;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param chargeMin the payment provider's minimum charge, in minor units, which the saga has too
@ConfigurationProperties("winemall.payments")
record ChargeProperties(@DefaultValue("100") long chargeMin) {}
