package com.winemall.notification.webhook;

import com.winemall.starter.outbound.CallResult.NoResponse;
import com.winemall.starter.outbound.CallResult.Responded;
import com.winemall.starter.outbound.GuardedClient;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Calls endpoints, and only at allowed addresses.
@Component
class WebhookClient implements AutoCloseable {

    private static final int RESPONSE_BYTES_MAX = 8192;

    private final GuardedClient guardedClient;
    private final Set<Integer> redirects;

    WebhookClient(WebhookSettings settings) {
        this.guardedClient =
                new GuardedClient(
                        "webhook", settings.privateNetworks(), WebhookEndpointRepository.MAX);
        // The other redirects require a GET, which would not have the event.
        this.redirects = settings.followRedirects() ? Set.of(307, 308) : Set.of();
    }

    boolean allows(String url) {
        return guardedClient.allows(url);
    }

    /// @param timeout the timeout for the whole request
    Attempt post(URI url, Map<String, String> headers, byte[] body, Duration timeout) {
        var limits = new GuardedClient.Limits(timeout, RESPONSE_BYTES_MAX, redirects);
        return switch (guardedClient.post(url, headers, body, limits)) {
            case Responded response -> Attempt.ofResponse(response.status());
            case NoResponse.ADDRESS_NOT_ALLOWED ->
                    Attempt.withoutResponse(Attempt.Result.ADDRESS_NOT_ALLOWED);
            case NoResponse.TIMED_OUT -> Attempt.withoutResponse(Attempt.Result.TIMED_OUT);
            case NoResponse.UNREACHABLE -> Attempt.withoutResponse(Attempt.Result.UNREACHABLE);
        };
    }

    @Override
    public void close() {
        guardedClient.close();
    }
}
