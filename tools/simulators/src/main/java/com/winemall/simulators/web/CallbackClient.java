package com.winemall.simulators.web;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.http.HttpEntity;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/// Posts messages to one address of the mall, and retries after a timeout, a 429 or a 5xx.
public final class CallbackClient {

    private static final Logger log = LoggerFactory.getLogger(CallbackClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(30);

    private final URI address;
    private final RestClient http;
    private final RetryTemplate retries;

    public CallbackClient(URI address, long retriesMax) {
        this.address = address;
        var requests =
                new JdkClientHttpRequestFactory(
                        HttpClient.newBuilder()
                                .version(HttpClient.Version.HTTP_1_1)
                                .connectTimeout(TIMEOUT)
                                .build());
        requests.setReadTimeout(TIMEOUT);
        this.http = RestClient.builder().requestFactory(requests).build();
        this.retries =
                new RetryTemplate(
                        RetryPolicy.builder()
                                .maxRetries(retriesMax)
                                .delay(RETRY_DELAY)
                                .multiplier(2)
                                .maxDelay(RETRY_DELAY_MAX)
                                .predicate(e -> !isPermanentFailure(e))
                                .build());
    }

    /// Returns when the message was accepted or rejected, or after the last retry.
    ///
    /// @param message the message supplier, called for each attempt
    /// @return whether it was accepted
    public boolean post(Supplier<HttpEntity<byte[]>> message) {
        try {
            retries.execute(() -> post(message.get()));
            return true;
        } catch (RetryException e) {
            if (!Thread.currentThread().isInterrupted()) {
                log.atWarn()
                        .addKeyValue("address", address)
                        .addKeyValue("reason", e.getCause())
                        .log("message not delivered");
            }
            return false;
        }
    }

    private Object post(HttpEntity<byte[]> message) {
        return http.post()
                .uri(address)
                .headers(headers -> headers.putAll(message.getHeaders()))
                .body(Objects.requireNonNull(message.getBody()))
                .retrieve()
                .toBodilessEntity();
    }

    private static boolean isPermanentFailure(Throwable e) {
        return e instanceof HttpClientErrorException
                && !(e instanceof HttpClientErrorException.TooManyRequests);
    }
}
