package com.winemall.orchestrator.audit;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// When the shop is audited.
@ConfigurationProperties("winemall.audit")
record AuditSettings(@DefaultValue Schedule schedule) {

    /// @param interval the time between two audits; zero turns scheduled audits off
    record Schedule(@DefaultValue("0s") Duration interval) {

        boolean isOn() {
            return interval.isPositive();
        }
    }
}
