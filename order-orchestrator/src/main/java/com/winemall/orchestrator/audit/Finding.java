package com.winemall.orchestrator.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.audit.AuditRule;
import com.winemall.audit.SubjectKind;
import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One violation of one rule of the audit.
///
/// @param subject the id of what it is about
/// @param detail what the last audit has said about it
/// @param repair the last one that was run
/// @param resolvedAt when an audit no longer found it
record Finding(
        UUID id,
        @Schema(implementation = String.class) AuditRule ruleId,
        @Schema(implementation = String.class) UUID subject,
        String detail,
        Instant foundAt,
        @Nullable Acknowledgement acknowledgement,
        @Nullable RepairRun repair,
        @Nullable Instant resolvedAt) {

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    Status status() {
        if (resolvedAt != null) {
            return Status.RESOLVED;
        }
        return acknowledgement == null ? Status.OPEN : Status.ACKNOWLEDGED;
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    String rule() {
        return title().en();
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    LocalizedText title() {
        return ruleId.title();
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    SubjectKind subjectKind() {
        return ruleId.subjectKind();
    }

    @JsonProperty
    @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
    boolean holdsOrder() {
        return ruleId.holdsOrder() && status() == Status.OPEN;
    }

    enum Status {
        /// The finding breaks its rule.
        OPEN,

        /// The data is still wrong, and an operator has accepted that.
        ACKNOWLEDGED,
        RESOLVED
    }

    /// @param by the operator's name and id
    record Acknowledgement(String reason, String by, Instant at) {}

    /// @param by the operator's name and id
    record RepairRun(String name, String by, Instant at) {}
}
