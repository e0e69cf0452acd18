package com.winemall.orchestrator.audit;

import com.winemall.starter.calls.Instances;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The addresses of the services, and when they are audited.
@Validated
@ConfigurationProperties("winemall.audit")
record AuditSettings(
        @NotNull Instances users,
        @NotNull Instances products,
        @NotNull Instances orders,
        @NotNull Instances coupons,
        @NotNull Instances notifications,
        @DefaultValue Schedule schedule) {

    /// @param interval the time between two audits; zero turns scheduled audits off
    record Schedule(@DefaultValue("0s") Duration interval) {

        boolean isOn() {
            return interval.isPositive();
        }
    }
}
