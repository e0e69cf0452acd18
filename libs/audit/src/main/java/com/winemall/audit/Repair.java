package com.winemall.audit;

import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Corrects what the audit has found. The console shows the plans of the repairs that a finding's
/// rule names, and runs the one that the operator confirms (ADR 69).
public interface Repair {

    RepairKind kind();

    /// Works out what can be done about the finding now, and changes nothing. It is called for the
    /// preview, and again just before a plan is run.
    ///
    /// @return empty if there is nothing left to correct
    List<Plan> plans(Request request);

    /// @param operator the name and id of the member of staff, for logs
    /// @param authorization the operator's `Authorization` header, for calls to other services
    record Request(AuditRule rule, UUID subject, String operator, String authorization) {

        /// Leaves out the access token.
        @Override
        public String toString() {
            return rule + ": " + subject;
        }
    }

    /// @param name identifies the repair for clients, such as `END_ORDER`
    /// @param steps what will happen. The plan is run only if they are the same as in the preview,
    ///   so they must not contain the present time
    /// @param action is called outside any transaction, and may be called again after a failure
    record Plan(String name, LocalizedText title, List<Step> steps, Runnable action) {}

    /// @param amount the money that the step is about, in minor units
    @Schema(name = "RepairStep")
    record Step(LocalizedText text, @Nullable Long amount) {

        public static Step of(LocalizedText text) {
            return new Step(text, null);
        }

        public Step withAmount(long minorUnits) {
            return new Step(text, minorUnits);
        }
    }
}
