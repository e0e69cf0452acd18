package com.winemall.gateway.websocket;

import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// WebSocket limits per gateway instance.
///
/// @param max the maximum number of connections; anonymous visitors may use half
/// @param perCustomerMax the maximum number of connections per customer
/// @param heartbeat the ping interval, which must be shorter than any proxy's idle timeout
/// @param pongTimeout the idle time after which a connection is closed
@Validated
@ConfigurationProperties("winemall.connections")
record ConnectionSettings(
        @DefaultValue("15000") @Min(1) int max,
        @DefaultValue("10") @Min(1) int perCustomerMax,
        @DefaultValue("20s") Duration heartbeat,
        @DefaultValue("50s") Duration pongTimeout) {

    ConnectionSettings {
        if (pongTimeout.compareTo(heartbeat) <= 0) {
            throw new IllegalArgumentException("pong-timeout must be longer than heartbeat");
        }
    }
}
