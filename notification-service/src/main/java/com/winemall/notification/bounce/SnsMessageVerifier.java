package com.winemall.notification.bounce;

import static com.winemall.notification.NotificationProblem.BAD_SIGNATURE;
import static com.winemall.notification.NotificationProblem.SIGNATURE_EXPIRED;
import static com.winemall.notification.NotificationProblem.UNKNOWN_TOPIC;
import static com.winemall.starter.web.CommonProblem.INVALID_REQUEST;
import static com.winemall.starter.web.CommonProblem.SERVICE_UNAVAILABLE;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.LocalMall;
import com.winemall.starter.web.ProblemException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.messagemanager.sns.SnsMessageManager;
import software.amazon.awssdk.messagemanager.sns.model.SnsMessage;
import software.amazon.awssdk.messagemanager.sns.model.SnsSubscriptionConfirmation;
import software.amazon.awssdk.regions.Region;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Verifies messages with Amazon's library: it fetches the certificate from SNS's host in the
/// topic's region and checks the signature.
@Component
class SnsMessageVerifier {

    /// SNS retries for a minute by default, and for at most an hour with a delivery policy.
    static final Duration AGE_MAX = Duration.ofHours(2);

    private static final Logger log = LoggerFactory.getLogger(SnsMessageVerifier.class);
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(5);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private static final Pattern TOPIC =
            Pattern.compile("arn:aws[a-z-]*:sns:([a-z0-9-]+):\\d{12}:[\\w-]+(\\.fifo)?");

    private final Map<String, SnsMessageManager> managers = new HashMap<>();
    private final JsonMapper json = JsonMapper.builder().build();
    private final SdkHttpClient http;
    private final Clock clock;

    /// @throws InvalidSettingException if a simulator is configured outside the local mall: it
    ///   could sign any message
    SnsMessageVerifier(FeedbackSettings settings, Environment environment, Clock clock) {
        if (settings.endpoint() != null && !LocalMall.isOn(environment)) {
            throw new InvalidSettingException(
                    "winemall.email.feedback.endpoint",
                    "is for the local mall only",
                    "Remove it: certificates come from Amazon");
        }
        this.clock = clock;
        this.http =
                new SnsClient(
                        UrlConnectionHttpClient.builder()
                                .connectionTimeout(CONNECT_TIMEOUT)
                                .socketTimeout(READ_TIMEOUT)
                                .build(),
                        settings.endpoint());
        for (var topic : settings.topics()) {
            var arn = TOPIC.matcher(topic);
            if (!arn.matches()) {
                throw new InvalidSettingException(
                        "winemall.email.feedback.topics",
                        "has " + topic + ", which is not the ARN of an SNS topic",
                        "Set the ARNs that SNS shows");
            }
            var region = Region.of(arn.group(1));
            managers.put(
                    topic, SnsMessageManager.builder().httpClient(http).region(region).build());
        }
    }

    /// @throws ProblemException unless SNS signed the message within the last two hours, for a
    ///   topic in the settings
    SnsMessage verify(byte[] body) {
        var manager = managers.get(topic(body));
        if (manager == null) {
            throw new ProblemException(UNKNOWN_TOPIC, "Add the topic's ARN to the setting");
        }
        SnsMessage message;
        try {
            message = manager.parseMessage(new String(body, StandardCharsets.UTF_8));
        } catch (RuntimeException e) {
            // Invalid input leads to exceptions of several types, NullPointerException included.
            if (e.getCause() instanceof IOException) {
                throw unavailable(e);
            }
            log.atWarn().addKeyValue("reason", e.getMessage()).log("SNS message rejected");
            throw new ProblemException(BAD_SIGNATURE, "Signature or certificate are not valid");
        }
        var age = Duration.between(message.timestamp(), clock.instant());
        if (age.compareTo(AGE_MAX) > 0 || age.plus(CLOCK_SKEW_MAX).isNegative()) {
            throw new ProblemException(
                    SIGNATURE_EXPIRED, "Messages are accepted for two hours after their timestamp");
        }
        return message;
    }

    /// Calls the link that confirms the subscription.
    void confirm(SnsSubscriptionConfirmation message) {
        var request =
                SdkHttpRequest.builder()
                        .method(SdkHttpMethod.GET)
                        .uri(message.subscribeUrl())
                        .build();
        try {
            var response =
                    http.prepareRequest(HttpExecuteRequest.builder().request(request).build())
                            .call();
            if (!response.httpResponse().isSuccessful()) {
                throw new IOException("status " + response.httpResponse().statusCode());
            }
        } catch (IOException e) {
            throw unavailable(e);
        }
        log.atInfo().addKeyValue("topic", message.topicArn()).log("SNS subscription confirmed");
    }

    /// Reads the topic before the signature is checked, so that no certificate is fetched for an
    /// unknown topic.
    private String topic(byte[] body) {
        try {
            JsonNode message = json.readTree(body);
            boolean complete =
                    Stream.of(
                                    "Type",
                                    "MessageId",
                                    "TopicArn",
                                    "Message",
                                    "Timestamp",
                                    "SignatureVersion",
                                    "Signature",
                                    "SigningCertURL")
                            .allMatch(name -> message.path(name).isString());
            if (complete) {
                return message.path("TopicArn").asString();
            }
        } catch (JacksonException e) {
            log.debug("not JSON", e);
        }
        throw new ProblemException(INVALID_REQUEST, "The body is not a message of Amazon SNS");
    }

    private static ProblemException unavailable(Exception e) {
        log.warn("SNS not reachable; it will deliver the message again", e);
        return new ProblemException(SERVICE_UNAVAILABLE, "Amazon SNS cannot be reached");
    }

    /// An HTTP client that throws on a status of 500 or more. In the local mall, it redirects
    /// requests to the simulator.
    private record SnsClient(SdkHttpClient http, @Nullable URI simulator) implements SdkHttpClient {

        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            var target = request.httpRequest();
            if (simulator != null) {
                target =
                        target.toBuilder()
                                .protocol(simulator.getScheme())
                                .host(simulator.getHost())
                                .port(simulator.getPort())
                                .build();
            }
            var call = http.prepareRequest(HttpExecuteRequest.builder().request(target).build());
            return new ExecutableHttpRequest() {
                @Override
                public HttpExecuteResponse call() throws IOException {
                    var response = call.call();
                    int status = response.httpResponse().statusCode();
                    if (status >= 500) {
                        throw new IOException("SNS responded with status " + status);
                    }
                    return response;
                }

                @Override
                public void abort() {
                    call.abort();
                }
            };
        }

        @Override
        public void close() {
            http.close();
        }
    }

    /// @param topics the ARNs of the accepted SNS topics
    /// @param endpoint the URL of the SNS simulator for local runs
    @ConfigurationProperties("winemall.email.feedback")
    record FeedbackSettings(@DefaultValue List<String> topics, @Nullable URI endpoint) {

        FeedbackSettings {
            topics = List.copyOf(topics);
        }
    }
}
