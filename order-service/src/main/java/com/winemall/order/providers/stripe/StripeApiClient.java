package com.winemall.order.providers.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.ApiException;
import com.stripe.exception.AuthenticationException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.RateLimitException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.service.V1Services;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorization;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.order.providers.stripe.StripePacer.Lane;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls Stripe through its own client library.
final class StripeApiClient {

    private static final int CONNECT_TIMEOUT = 500;
    private static final int CONFLICT = 409;

    /// Exponential backoff with jitter after a 429, which pacing cannot rule out: other instances
    /// and programs use the same account.
    private static final RetryConfig AFTER_RATE_LIMIT =
            RetryConfig.custom()
                    .maxAttempts(3)
                    .intervalFunction(
                            IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(250), 2))
                    .retryOnException(e -> e.getCause() instanceof RateLimitException)
                    .build();

    static {
        // With telemetry, stripe-java 35.0.0 writes a file with an id into the home directory.
        Stripe.enableTelemetry = false;
    }

    private final V1Services stripe;
    private final ProviderGuard guard;
    private final StripePacer pacer;
    private final Retry retry = Retry.of("stripe", AFTER_RATE_LIMIT);

    StripeApiClient(StripeSettings settings, String secretKey, ProviderGuard guard) {
        this.stripe =
                StripeClient.builder()
                        .setApiKey(secretKey)
                        .setApiBase(settings.url())
                        .setConnectTimeout(CONNECT_TIMEOUT)
                        .setReadTimeout((int) guard.timeLimit().toMillis())
                        // The client does not retry, because this service retries payments from the
                        // database.
                        .setMaxNetworkRetries(0)
                        .build()
                        .v1();
        this.guard = guard;
        this.pacer = new StripePacer(settings.endpointRate());
    }

    interface Call<T> {

        T send(V1Services stripe) throws StripeException;
    }

    /// @return the PaymentIntent; also if Stripe rejected the request and sent the PaymentIntent
    ///   with its error
    PaymentIntent intent(Lane lane, Call<PaymentIntent> call) {
        try {
            return send(lane, call);
        } catch (CallFailedException e) {
            if (e.getCause() instanceof StripeException rejection) {
                var error = rejection.getStripeError();
                if (error != null && error.getPaymentIntent() != null) {
                    return error.getPaymentIntent();
                }
            }
            throw e;
        }
    }

    /// @throws CallFailedException if Stripe rejected the request, or did not respond
    <T> T send(Lane lane, Call<T> call) {
        return retry.executeSupplier(() -> sendOnce(lane, call));
    }

    private <T> T sendOnce(Lane lane, Call<T> call) {
        if (!pacer.awaitTurn(lane)) {
            throw new CallFailedException(
                    NotProcessed.RATE_LIMITED, NotProcessed.RATE_LIMITED.reason(), null);
        }
        try {
            return guard.call(() -> execute(call)).get();
        } catch (BulkheadFullException | CallNotPermittedException e) {
            var reason = e.getClass().getSimpleName();
            throw new CallFailedException(new NotProcessed(reason), reason, e);
        }
    }

    /// Sends the request inside the circuit breaker. A rejection is thrown only later, by the
    /// returned supplier, because declined cards must not open the circuit breaker.
    private <T> Supplier<T> execute(Call<T> call) {
        try {
            var response = call.send(stripe);
            return () -> response;
        } catch (StripeException e) {
            if (isOutage(e)) {
                throw failure(e);
            }
            return () -> {
                throw failure(e);
            };
        }
    }

    /// A 409 means that Stripe is still processing a request with the same idempotency key.
    private static boolean isOutage(StripeException e) {
        return e instanceof ApiConnectionException
                || (e instanceof ApiException && !Objects.equals(e.getStatusCode(), CONFLICT));
    }

    private CallFailedException failure(StripeException e) {
        var reason = Objects.requireNonNullElse(e.getCode(), e.getClass().getSimpleName());
        var authorization =
                switch (e) {
                    case ApiConnectionException _ when e.getCause() instanceof ConnectException ->
                            new NotProcessed(reason);
                    case ApiConnectionException _, ApiException _ -> new Unknown(reason);
                    case RateLimitException _ -> NotProcessed.RATE_LIMITED;
                    case AuthenticationException _ -> {
                        guard.keyRejected(e.getStatusCode());
                        yield new NotProcessed(reason);
                    }
                    // An earlier request with this idempotency key had other parameters.
                    case IdempotencyException _ -> new Unknown(reason);
                    default -> new Declined(reason);
                };
        return new CallFailedException(authorization, reason, e);
    }

    /// A request that Stripe rejected, or did not respond to.
    static final class CallFailedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Authorization authorization;

        CallFailedException(Authorization authorization, String reason, @Nullable Throwable cause) {
            super(reason, cause);
            this.authorization = authorization;
        }

        /// Returns what this failure means if the request was an authorisation.
        Authorization authorization() {
            return authorization;
        }

        /// Returns whether Stripe has no such object. That also happens if live keys request an
        /// object that test keys created.
        boolean isMissing() {
            return reason().equals("resource_missing");
        }

        /// Returns whether this is a server error that Stripe has stored under the request's
        /// idempotency key. Every retry gets it again, for 24 hours.
        boolean isReplayedServerError() {
            return getCause() instanceof ApiException e
                    && e.getStripeError() != null
                    && e.getStripeError()
                            .getLastResponse()
                            .headers()
                            .firstValue("Idempotent-Replayed")
                            .filter("true"::equals)
                            .isPresent();
        }

        boolean isKeyRejected() {
            return getCause() instanceof AuthenticationException;
        }

        String reason() {
            return String.valueOf(getMessage());
        }
    }
}
