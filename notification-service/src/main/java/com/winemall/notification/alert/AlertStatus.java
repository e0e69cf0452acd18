package com.winemall.notification.alert;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of the latest evaluation of the alert rules.
///
/// @param evaluatedAt when the rules were evaluated; absent if the shop does not evaluate them, or
///   has only just started
/// @param stalled whether an evaluation is overdue
/// @param emailFailing whether emails cannot be delivered
/// @param alerts the firing alerts, oldest first
record AlertStatus(
        @Nullable Instant evaluatedAt,
        boolean stalled,
        boolean emailFailing,
        List<FiringAlert> alerts) {

    boolean passesUptimeCheck() {
        return !stalled && !emailFailing && alerts.stream().noneMatch(FiringAlert::critical);
    }
}
