package com.winemall.notification.bounce;

import com.winemall.notification.NotificationProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import software.amazon.awssdk.messagemanager.sns.model.SnsMessage;
import software.amazon.awssdk.messagemanager.sns.model.SnsNotification;
import software.amazon.awssdk.messagemanager.sns.model.SnsSubscriptionConfirmation;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Receives SES's reports from SNS. The endpoint needs no login, because each message is
/// authenticated by its signature.
@RestController
class SesNotificationController {

    private static final Logger log = LoggerFactory.getLogger(SesNotificationController.class);

    private final SnsMessageVerifier messages;
    private final FeedbackHandler handler;
    private final JsonMapper json = JsonMapper.builder().build();

    SesNotificationController(SnsMessageVerifier messages, FeedbackHandler handler) {
        this.messages = messages;
        this.handler = handler;
    }

    /// SNS sends its JSON as `text/plain`.
    @Operation(
            summary = "Receive an Amazon SES bounce or complaint",
            description =
                    """
                    Authenticated by an Amazon SNS signature instead of a token. The message must
                    have been signed within the last two hours, for a topic in
                    `winemall.email.feedback.topics`. A permanent bounce or a complaint suppresses
                    the address. A rejected message has no effect. SNS retries after a 503.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 BAD_SIGNATURE",
        "401 SIGNATURE_EXPIRED",
        "403 UNKNOWN_TOPIC",
        "409 ALREADY_RECEIVED"
    })
    @PostMapping(path = "/api/ses/notifications", consumes = MediaType.ALL_VALUE)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void receive(@RequestBody byte[] body) {
        SnsMessage message = messages.verify(body);
        if (message instanceof SnsNotification) {
            feedback(message.message())
                    .ifPresent(feedback -> {
                        if (!handler.handle(message.messageId(), feedback)) {
                            throw new ProblemException(
                                    NotificationProblem.ALREADY_RECEIVED, "It has no effect again");
                        }
                    });
        } else if (message instanceof SnsSubscriptionConfirmation confirmation) {
            messages.confirm(confirmation);
        } else {
            log.atError()
                    .addKeyValue("topic", message.topicArn())
                    .log("SNS subscription ended; bounces and complaints are no longer received");
        }
    }

    /// Returns empty for a message that is not JSON, because SES tests a new topic with plain text.
    private Optional<EmailFeedback> feedback(String event) {
        try {
            return Optional.ofNullable(json.readValue(event, SesEvent.class))
                    .flatMap(SesEvent::feedback);
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }
}
