package com.winemall.order.orders.core;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param waitMax how long an order is queued at most
/// @param outcomeTimeout how long an order waits for the saga's answer before its event is sent
///   again
/// @param queueTimeout how long a queued order waits before its event is sent again
/// @param paymentTimeout how long a cancellation waits for a payment under way
@ConfigurationProperties("winemall.orders")
public record OrderTimes(
        @DefaultValue("7d") Duration waitMax,
        @DefaultValue("30s") Duration outcomeTimeout,
        @DefaultValue("10m") Duration queueTimeout,
        @DefaultValue("4s") Duration paymentTimeout) {}
