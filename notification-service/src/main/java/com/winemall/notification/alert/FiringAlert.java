package com.winemall.notification.alert;

import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.StaffEmail;
import com.winemall.settings.language.Messages;
import com.winemall.starter.monitoring.AlertRule;
import java.time.Instant;
import java.util.List;

/// An alert that is firing.
///
/// @param name the alert's name in the runbook, such as `BackupStale`
/// @param summary what is wrong
/// @param critical whether the alert fails the uptime check
/// @param services the services that it concerns
/// @param since when the condition began
record FiringAlert(
        String name,
        LocalizedText summary,
        boolean critical,
        List<String> services,
        Instant since) {

    private static final Messages SUMMARIES = Messages.named("alerts");

    static FiringAlert of(AlertRule rule, List<String> services, Instant since) {
        return new FiringAlert(
                rule.name(),
                SUMMARIES.inAllLanguages(rule.name()),
                rule.critical(),
                services,
                since);
    }

    StaffEmail.Alert toEmail(boolean resolved) {
        return new StaffEmail.Alert(name, summary, services, since, resolved);
    }
}
