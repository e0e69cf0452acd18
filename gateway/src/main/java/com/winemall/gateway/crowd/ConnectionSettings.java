package com.winemall.gateway.crowd;

import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// Limits of the WebSockets of open pages.
///
/// @param max open at once at this gateway; visitors who are not logged in can have half of them
/// @param perCustomerMax open at once at this gateway
/// @param heartbeat time between two pings; shorter than the idle timeout of any proxy
/// @param pongTimeout a connection that is silent for so long is closed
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
