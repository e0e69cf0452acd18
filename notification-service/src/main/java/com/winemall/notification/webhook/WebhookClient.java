package com.winemall.notification.webhook;

import com.winemall.starter.outbound.CallResult.Answered;
import com.winemall.starter.outbound.CallResult.Unanswered;
import com.winemall.starter.outbound.GuardedClient;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Calls endpoints, and only at allowed addresses.
@Component
class WebhookClient implements AutoCloseable {

    private static final int ANSWER_BYTES_MAX = 8192;

    private final GuardedClient http;
    private final Set<Integer> redirects;

    WebhookClient(WebhookSettings settings) {
        this.http =
                new GuardedClient(
                        "webhook", settings.privateNetworks(), WebhookEndpointRepository.MAX);
        // The other redirects ask for a GET, which would not have the event.
        this.redirects = settings.followRedirects() ? Set.of(307, 308) : Set.of();
    }

    boolean allows(String url) {
        return http.allows(url);
    }

    /// @param timeout the timeout for the whole request
    Attempt post(URI url, Map<String, String> headers, byte[] body, Duration timeout) {
        var limits = new GuardedClient.Limits(timeout, ANSWER_BYTES_MAX, redirects);
        return switch (http.post(url, headers, body, limits)) {
            case Answered answer -> Attempt.answered(answer.status());
            case Unanswered.ADDRESS_NOT_ALLOWED ->
                    Attempt.unanswered(Attempt.Result.ADDRESS_NOT_ALLOWED);
            case Unanswered.TIMED_OUT -> Attempt.unanswered(Attempt.Result.TIMED_OUT);
            case Unanswered.UNREACHABLE -> Attempt.unanswered(Attempt.Result.UNREACHABLE);
        };
    }

    @Override
    public void close() {
        http.close();
    }
}
