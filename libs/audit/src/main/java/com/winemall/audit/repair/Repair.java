package com.winemall.audit.repair;

import com.winemall.audit.AuditRule;
import com.winemall.audit.RepairKind;
import com.winemall.contracts.LocalizedText;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Corrects what the audit has found. The console shows the plans of the repairs that a finding's
/// rule names, and runs the one that the operator confirms (ADR 15).
public interface Repair {

    RepairKind kind();

    /// Plans the possible repairs for a finding, without side effects. It is called for the
    /// preview, and again just before a plan is run.
    ///
    /// @return empty if there is nothing left to correct
    List<Plan> plans(Request request);

    /// @param operator the name and ID of the staff member, for logs
    /// @param authorization the operator's `Authorization` header, for requests to other services
    record Request(AuditRule rule, UUID subject, String operator, String authorization) {

        /// Redacts the access token.
        @Override
        public String toString() {
            return rule + ": " + subject;
        }
    }

    /// @param name the repair's identifier for clients, such as `END_ORDER`
    /// @param steps the steps to perform. The plan is run only if they are the same as in the
    ///   preview, so they must not contain the current time
    /// @param action the action, which runs outside any transaction and must be idempotent because
    ///   it may be retried
    record Plan(String name, LocalizedText title, List<RepairStep> steps, Runnable action) {}

    /// One step of a repair.
    ///
    /// @param text the step description
    /// @param amount the amount involved, in minor units of the shop's currency
    record RepairStep(LocalizedText text, @Nullable Long amount) {

        public static RepairStep of(LocalizedText text) {
            return new RepairStep(text, null);
        }

        public RepairStep withAmount(long minorUnits) {
            return new RepairStep(text, minorUnits);
        }
    }
}
