package com.winemall.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of checking one rule.
///
/// @param ruleId is described to clients as any string, because later versions add rules
/// @param detail the first violations, or why the check could not run; empty if it holds
/// @param offenders absent if the check holds or could not run
public record Check(
        @Schema(implementation = String.class) AuditRule ruleId,
        boolean holds,
        String detail,
        @Nullable Offenders offenders) {

    static final int OFFENDERS_NAMED_MAX = 1_000;
    private static final int OFFENDERS_SHOWN_MAX = 100;

    /// @param violations all that there are; the rule holds if there are none
    public static Check of(AuditRule rule, List<Violation> violations) {
        return of(rule, violations, violations.size());
    }

    /// @param first the violations that are named
    /// @param total the number of all violations
    public static Check of(AuditRule rule, List<Violation> first, long total) {
        var shown = first.stream().limit(OFFENDERS_SHOWN_MAX).map(Violation::detail).toList();
        long more = total - shown.size();
        return new Check(
                rule,
                total == 0,
                String.join("; ", shown) + (more == 0 ? "" : "; and " + more + " more"),
                total == 0 ? null : new Offenders(first, total));
    }

    /// A rule that could not be checked does not hold.
    public static Check notRun(AuditRule rule, String reason) {
        return new Check(rule, false, reason, null);
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    public String name() {
        return title().en();
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    public LocalizedText title() {
        return ruleId.title();
    }

    /// @param violations the first ones
    /// @param total the number of all violations
    public record Offenders(List<Violation> violations, long total) {

        @JsonProperty
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
        public List<String> named() {
            return violations.stream().map(Violation::detail).toList();
        }
    }
}
