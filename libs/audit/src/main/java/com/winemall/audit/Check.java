package com.winemall.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of checking one audit rule.
///
/// @param ruleId the rule ID; not an enum, because later versions add rules
/// @param holds whether the check passed
/// @param detail the first violations, or why the check could not run; empty if it passed
/// @param offenders the violations; absent if the check passed or could not run
public record Check(
        @Schema(implementation = String.class) AuditRule ruleId,
        boolean holds,
        String detail,
        @Nullable Offenders offenders) {

    static final int OFFENDERS_NAMED_MAX = 1_000;
    private static final int DETAILS_MAX = 100;

    /// @param violations all violations; the rule holds if there are none
    public static Check of(AuditRule rule, List<Violation> violations) {
        return of(rule, violations, violations.size());
    }

    /// @param first the violations to list
    /// @param total the total number of violations
    public static Check of(AuditRule rule, List<Violation> first, long total) {
        var details = first.stream().limit(DETAILS_MAX).map(Violation::detail).toList();
        long more = total - details.size();
        return new Check(
                rule,
                total == 0,
                String.join("; ", details) + (more == 0 ? "" : "; and " + more + " more"),
                total == 0 ? null : new Offenders(first, total));
    }

    /// A rule that could not be checked does not hold.
    public static Check notRun(AuditRule rule, String reason) {
        return new Check(rule, false, reason, null);
    }

    /// The rule's title in English.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    public String name() {
        return title().en();
    }

    /// The rule's title in each language. The wording may change between versions.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    public LocalizedText title() {
        return ruleId.title();
    }

    /// The violations of an audit rule.
    ///
    /// @param violations the first violations found
    /// @param total the total number of violations
    public record Offenders(List<Violation> violations, long total) {

        /// The details of the first violations, as text.
        @JsonProperty
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
        public List<String> named() {
            return violations.stream().map(Violation::detail).toList();
        }
    }
}
