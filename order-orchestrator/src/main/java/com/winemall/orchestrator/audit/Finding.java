package com.winemall.orchestrator.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.audit.AuditRule;
import com.winemall.audit.SubjectKind;
import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A rule violation found by the consistency audit.
///
/// @param id the finding ID
/// @param ruleId the ID of the violated rule
/// @param subject the ID of the affected resource
/// @param detail the details from the latest audit
/// @param foundAt when the violation was first detected
/// @param acknowledgement the operator's acknowledgement, if any
/// @param repair the most recent repair, if any
/// @param resolvedAt when an audit no longer detected the violation
record Finding(
        UUID id,
        @Schema(implementation = String.class) AuditRule ruleId,
        @Schema(implementation = String.class) UUID subject,
        String detail,
        Instant foundAt,
        @Nullable Acknowledgement acknowledgement,
        @Nullable RepairRun repair,
        @Nullable Instant resolvedAt) {

    /// The finding status.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    Status status() {
        if (resolvedAt != null) {
            return Status.RESOLVED;
        }
        return acknowledgement == null ? Status.OPEN : Status.ACKNOWLEDGED;
    }

    /// The rule's title in English.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    String rule() {
        return title().en();
    }

    /// The rule's title in each language. The wording may change between versions.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    LocalizedText title() {
        return ruleId.title();
    }

    /// The type of resource that `subject` identifies.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    SubjectKind subjectKind() {
        return ruleId.subjectKind();
    }

    /// Whether the finding keeps its order on hold.
    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    boolean holdsOrder() {
        return ruleId.holdsOrder() && status() == Status.OPEN;
    }

    enum Status {
        /// The finding breaks its rule.
        OPEN,

        /// The violation persists, and an operator has accepted that.
        ACKNOWLEDGED,
        RESOLVED
    }

    /// An operator's acknowledgement of a finding.
    ///
    /// @param reason why the finding is acceptable
    /// @param by the operator's name and ID
    /// @param at when the finding was acknowledged
    record Acknowledgement(String reason, String by, Instant at) {}

    /// A repair that an operator ran.
    ///
    /// @param name the repair name
    /// @param by the operator's name and ID
    /// @param at when the repair ran
    record RepairRun(String name, String by, Instant at) {}
}
