package com.winemall.order.providers;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// How our payments are compared with the provider's ledger.
///
/// @param cron when, in UTC; by default at 4 o'clock in Seoul
/// @param window how far back the nightly comparison looks
/// @param auditWindow how far back the audit looks
@ConfigurationProperties("winemall.payments.reconciliation")
record ReconciliationSettings(
        @DefaultValue("0 0 19 * * *") String cron,
        @DefaultValue("3d") Duration window,
        @DefaultValue("1h") Duration auditWindow) {}
