package com.winemall.order.providers.client;

import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.starter.web.HttpTimeouts;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls the REST interface of a payment provider. It throws nothing: each request has a
/// [Response].
public final class ProviderClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
    private static final byte[] NO_BODY = {};

    private static final int NO_RESPONSE = 0;
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int REQUEST_TIMEOUT = 408;
    private static final int TOO_EARLY = 425;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVICE_UNAVAILABLE = 503;

    private final RestClient http;
    private final ProviderGuard guard;
    private final JsonMapper json = JsonMapper.builder().build();

    public ProviderClient(RestClient.Builder builder, String url, ProviderGuard guard) {
        var timeouts = new HttpTimeouts(CONNECT_TIMEOUT, guard.timeLimit());
        this.http = builder.baseUrl(url).requestFactory(timeouts.requests()).build();
        this.guard = guard;
    }

    public Response send(Function<RestClient, RestClient.RequestHeadersSpec<?>> request) {
        Supplier<byte @Nullable []> call = () -> request.apply(http).retrieve().body(byte[].class);
        try {
            var body = guard.call(call);
            return new Response(OK, json(body == null ? NO_BODY : body));
        } catch (RestClientResponseException e) {
            int status = e.getStatusCode().value();
            if (status == UNAUTHORIZED || status == FORBIDDEN) {
                guard.keyRejected(status);
            }
            return new Response(status, json(e.getResponseBodyAsByteArray()));
        } catch (ResourceAccessException e) {
            boolean sent =
                    !e.contains(ConnectException.class)
                            && !e.contains(HttpConnectTimeoutException.class);
            return withoutResponse(sent, e.getMostSpecificCause());
        } catch (RestClientException e) {
            // The time limit has passed, or the connection was lost, in the middle of the body.
            return withoutResponse(true, e.getMostSpecificCause());
        } catch (BulkheadFullException | CallNotPermittedException e) {
            return withoutResponse(false, e);
        }
    }

    /// Creates the result of a request that got no response. A request that was never sent had no
    /// effect, so it is reported as a 503.
    private Response withoutResponse(boolean sent, Throwable cause) {
        var code = cause.getClass().getSimpleName();
        return new Response(
                sent ? NO_RESPONSE : SERVICE_UNAVAILABLE,
                json.createObjectNode().put("code", code));
    }

    private JsonNode json(byte[] body) {
        try {
            return json.readTree(body);
        } catch (JacksonException _) {
            return json.nullNode();
        }
    }

    /// @param status the HTTP status: 200 for any success, 503 also if the request was not sent,
    ///   and 0 if there was no response
    /// @param body the null node if it is not JSON
    public record Response(int status, JsonNode body) {

        public boolean isSuccessful() {
            return status == OK;
        }

        /// Returns whether the request had no effect, and may succeed if it is retried later. That
        /// includes an invalid API key, which is not the customer's fault and which an operator can
        /// correct.
        public boolean isRetryable() {
            return switch (status) {
                case UNAUTHORIZED, FORBIDDEN, TOO_EARLY, TOO_MANY_REQUESTS, SERVICE_UNAVAILABLE ->
                        true;
                default -> false;
            };
        }

        public boolean isKeyRejected() {
            return status == UNAUTHORIZED || status == FORBIDDEN;
        }

        /// Whether the same request would be rejected again.
        public boolean isRejected() {
            return status >= 400 && status < 500 && status != REQUEST_TIMEOUT && !isRetryable();
        }

        public String code() {
            return body.path("code").asString("HTTP " + status);
        }

        public Unknown unknown() {
            return new Unknown(code());
        }
    }
}
