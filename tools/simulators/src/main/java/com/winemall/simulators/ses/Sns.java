package com.winemall.simulators.ses;

import com.winemall.simulators.web.CallbackClient;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Amazon SNS with one topic, that of the feedback from SES, and one subscriber.
@RestController
class Sns {

    private static final String HOST = "https://sns.ap-northeast-2.amazonaws.com";
    private static final String CERTIFICATE = "/SimpleNotificationService-local.pem";
    private static final String TOPIC = "arn:aws:sns:ap-northeast-2:000000000000:emails";
    private static final int RETRIES_MAX = 3;

    /// As SNS writes times: always with three decimals. They are part of what is signed.
    private static final DateTimeFormatter MILLISECONDS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    /// In the order in which SNS signs them.
    private static final List<String> SIGNED_FIELDS =
            List.of("Message", "MessageId", "Timestamp", "TopicArn", "Type");

    private final SnsSigningKey key;
    private final CallbackClient subscriber;
    private final JsonMapper json;
    private final Clock clock;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    Sns(SnsSigningKey key, SesSimulatorSettings settings, JsonMapper json, Clock clock) {
        this.key = key;
        this.subscriber = new CallbackClient(settings.feedbackTo(), RETRIES_MAX);
        this.json = json;
        this.clock = clock;
    }

    @GetMapping(path = CERTIFICATE, produces = "application/x-pem-file")
    String certificate() {
        return key.certificate();
    }

    /// Returns at once; the notification is delivered in the background.
    void publish(Map<String, Object> message) {
        threads.execute(() -> {
            var notification = notification(json.writeValueAsString(message));
            subscriber.post(() -> notification);
        });
    }

    @PreDestroy
    void stop() {
        threads.shutdownNow();
    }

    private HttpEntity<byte[]> notification(String message) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("Type", "Notification");
        fields.put("MessageId", UUID.randomUUID().toString());
        fields.put("TopicArn", TOPIC);
        fields.put("Message", message);
        fields.put("Timestamp", MILLISECONDS.format(clock.instant()));
        fields.put("SignatureVersion", "2");
        fields.put("SigningCertURL", HOST + CERTIFICATE);
        fields.put(
                "Signature",
                key.sign(
                        SIGNED_FIELDS.stream()
                                .map(name -> name + "\n" + fields.get(name) + "\n")
                                .collect(Collectors.joining())));
        var headers = new HttpHeaders();
        headers.set("Content-Type", "text/plain; charset=UTF-8");
        headers.set("x-amz-sns-message-type", "Notification");
        return new HttpEntity<>(json.writeValueAsBytes(fields), headers);
    }
}
