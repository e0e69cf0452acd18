package com.winemall.local.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts the rules of the shop's audit that are broken. Orders wait while a component is down, and
/// some rules hold again only after the orders went on: a rule is broken if it has not held for two
/// minutes in which all components were ready.
final class BrokenRules {

    /// A saga resends a command after a minute at most.
    static final Duration RECOVERY = Duration.ofMinutes(2);

    private final Map<String, Instant> failingSince = new HashMap<>();
    private @Nullable Instant checkedAt;

    /// @param failing the rules that did not hold in an audit
    /// @param areAllReady whether all components were ready
    synchronized void add(Set<String> failing, boolean areAllReady, Instant now) {
        checkedAt = now;
        if (!areAllReady) {
            failingSince.clear();
        }
        failingSince.keySet().retainAll(failing);
        failing.forEach(rule -> failingSince.putIfAbsent(rule, now));
    }

    synchronized AuditCount count() {
        var broken =
                failingSince.entrySet().stream()
                        .filter(rule -> isLongAgo(rule.getValue()))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        return new AuditCount(broken, failingSince.size() - broken.size(), checkedAt);
    }

    private boolean isLongAgo(Instant since) {
        return checkedAt != null && !since.plus(RECOVERY).isAfter(checkedAt);
    }

    /// @param waiting number of rules that do not hold yet
    /// @param checkedAt the time of the last audit; null if there has been none
    record AuditCount(List<String> broken, int waiting, @Nullable Instant checkedAt) {}
}
