package com.winemall.order.live;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param snapshotMax orders that a page is sent when it connects
@Validated
@ConfigurationProperties("winemall.live")
record LiveSettings(@DefaultValue("50") @Min(1) @Max(1000) int snapshotMax) {}
