package com.winemall.notification.bounce;

import com.winemall.notification.email.EmailId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of SES's JSON that is used here. Notifications of an SES identity have their type in
/// `notificationType`. Events of a configuration set have it in `eventType`, and also include the
/// email's tags.
record SesEvent(
        @Nullable String notificationType,
        @Nullable String eventType,
        @Nullable Bounce bounce,
        @Nullable Complaint complaint,
        @Nullable SentEmail mail) {

    /// The format of the `email-id` tag is checked, because other senders in the same AWS account
    /// may use that tag for something else.
    private static final Pattern UUID_FORMAT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// Empty for deliveries, opened emails and other events, and for a recipient's report that an
    /// email is not spam, which SES also calls a complaint.
    Optional<EmailFeedback> feedback() {
        var type = notificationType == null ? eventType : notificationType;
        if ("Bounce".equals(type) && bounce != null) {
            return Optional.of(
                    feedback(
                            "Permanent".equals(bounce.bounceType())
                                    ? EmailFeedback.Kind.PERMANENT_BOUNCE
                                    : EmailFeedback.Kind.TRANSIENT_BOUNCE,
                            bounce.bouncedRecipients(),
                            "bounced: ",
                            bounce.bounceType(),
                            bounce.bounceSubType()));
        }
        if ("Complaint".equals(type)
                && complaint != null
                && !"not-spam".equals(complaint.complaintFeedbackType())) {
            return Optional.of(
                    feedback(
                            EmailFeedback.Kind.COMPLAINT,
                            complaint.complainedRecipients(),
                            "had a complaint: ",
                            complaint.complaintFeedbackType(),
                            complaint.complaintSubType()));
        }
        return Optional.empty();
    }

    private EmailFeedback feedback(
            EmailFeedback.Kind kind,
            @Nullable List<Recipient> recipients,
            String event,
            @Nullable String... reasons) {
        var addresses =
                Objects.requireNonNullElse(recipients, List.<Recipient>of()).stream()
                        .map(Recipient::emailAddress)
                        .filter(Objects::nonNull)
                        // Some servers report `Name <address>`.
                        .map(address -> address.replaceFirst(".*<(.*)>.*", "$1"))
                        .toList();
        var detail =
                Stream.of(reasons)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(", ", event, ""));
        return new EmailFeedback(kind, addresses, detail, emailId());
    }

    private @Nullable EmailId emailId() {
        var ids = mail == null || mail.tags() == null ? null : mail.tags().get("email-id");
        return ids != null && ids.size() == 1 && UUID_FORMAT.matcher(ids.getFirst()).matches()
                ? new EmailId(UUID.fromString(ids.getFirst()))
                : null;
    }

    record Bounce(
            @Nullable String bounceType,
            @Nullable String bounceSubType,
            @Nullable List<Recipient> bouncedRecipients) {}

    record Complaint(
            @Nullable String complaintFeedbackType,
            @Nullable String complaintSubType,
            @Nullable List<Recipient> complainedRecipients) {}

    record Recipient(@Nullable String emailAddress) {}

    record SentEmail(@Nullable Map<String, List<String>> tags) {}
}
