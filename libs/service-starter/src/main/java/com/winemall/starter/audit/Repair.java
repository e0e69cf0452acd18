package com.winemall.starter.audit;

import com.winemall.contracts.LocalizedText;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Corrects what the audit has found. The console asks the beans of this type in all services about
/// a finding, shows their plans, and runs the one that the operator confirms (ADR 69).
@FunctionalInterface
public interface Repair {

    /// Works out what can be done about the finding now, and changes nothing. It is called for the
    /// preview, and again just before a plan is run.
    ///
    /// @return empty if this repair is not for such findings, or has nothing left to correct
    List<Plan> plans(Request request);

    /// @param rule the name of the [Check], which may end with its grace period
    /// @param subject the first id that the violation names, or its whole text if it names none
    /// @param operator the name and id of the member of staff, for logs
    /// @param authorization the operator's `Authorization` header, for calls to other services
    record Request(String rule, String subject, String operator, String authorization) {

        /// Returns the subject if it is an id.
        public Optional<UUID> id() {
            return Check.firstIdIn(subject);
        }

        /// Returns the subject if it is an id, and the rule's name begins with this sentence.
        public Optional<UUID> idUnder(String sentence) {
            return id().filter(_ -> rule.startsWith(sentence));
        }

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

        public static Step of(String english, String korean) {
            return new Step(new LocalizedText(korean, english), null);
        }

        public Step withAmount(long minorUnits) {
            return new Step(text, minorUnits);
        }
    }
}
