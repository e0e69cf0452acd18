package com.winemall.simulators.ses;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/// Reports bounces and complaints for the test addresses of SES: `bounce@simulator.amazonses.com`
/// and `complaint@simulator.amazonses.com`, also with a label, as in `bounce+anna@…`.
@Component
class FeedbackPublisher {

    private static final Pattern TEST_ADDRESS =
            Pattern.compile(
                    "(bounce|complaint)(?:\\+.*)?@simulator\\.amazonses\\.com",
                    Pattern.CASE_INSENSITIVE);

    private final Sns sns;

    FeedbackPublisher(Sns sns) {
        this.sns = sns;
    }

    void report(ReceivedEmail email) {
        for (var recipient : email.to().split(", ", -1)) {
            var address = TEST_ADDRESS.matcher(recipient);
            if (address.matches()) {
                sns.publish(
                        address.group(1).equalsIgnoreCase("bounce")
                                ? bounce(recipient, email)
                                : complaint(recipient, email));
            }
        }
    }

    private static Map<String, Object> bounce(String recipient, ReceivedEmail email) {
        return Map.of(
                "eventType",
                "Bounce",
                "bounce",
                Map.of(
                        "bounceType",
                        "Permanent",
                        "bounceSubType",
                        "General",
                        "bouncedRecipients",
                        List.of(Map.of("emailAddress", recipient))),
                "mail",
                email(email));
    }

    private static Map<String, Object> complaint(String recipient, ReceivedEmail email) {
        return Map.of(
                "eventType",
                "Complaint",
                "complaint",
                Map.of(
                        "complaintFeedbackType",
                        "abuse",
                        "complainedRecipients",
                        List.of(Map.of("emailAddress", recipient))),
                "mail",
                email(email));
    }

    private static Map<String, Object> email(ReceivedEmail email) {
        var tags =
                email.tags().entrySet().stream()
                        .collect(toMap(Map.Entry::getKey, tag -> List.of(tag.getValue())));
        return Map.of("messageId", email.id(), "tags", tags);
    }
}
