package com.winemall.order.payments.stripe;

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
import com.winemall.order.orders.core.provider.PaymentProvider.Authorization;
import com.winemall.order.orders.core.provider.PaymentProvider.Declined;
import com.winemall.order.orders.core.provider.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.provider.PaymentProvider.Unknown;
import com.winemall.order.payments.ProviderGuard;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.net.ConnectException;
import java.util.Objects;
import java.util.function.Supplier;

/// Calls Stripe through its own client library.
final class StripeApiClient {

    private static final int CONNECT_TIMEOUT = 500;

    static {
        // With telemetry, the client would write a file with an id into the home directory.
        Stripe.enableTelemetry = false;
    }

    private final V1Services stripe;
    private final ProviderGuard guard;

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
    }

    interface Call<T> {

        T send(V1Services stripe) throws StripeException;
    }

    /// @return the PaymentIntent; also if Stripe rejected the request and sent the PaymentIntent
    ///   with its error
    PaymentIntent intent(Call<PaymentIntent> call) {
        try {
            return send(call);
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
    <T> T send(Call<T> call) {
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
        } catch (ApiConnectionException | ApiException e) {
            throw failure(e);
        } catch (StripeException e) {
            return () -> {
                throw failure(e);
            };
        }
    }

    private CallFailedException failure(StripeException e) {
        var reason = Objects.requireNonNullElse(e.getCode(), e.getClass().getSimpleName());
        var authorization =
                switch (e) {
                    case ApiConnectionException _ when e.getCause() instanceof ConnectException ->
                            new NotProcessed(reason);
                    case ApiConnectionException _, ApiException _ -> new Unknown(reason);
                    case RateLimitException _ -> new NotProcessed(reason);
                    case AuthenticationException _ -> {
                        guard.keyRejected(e.getStatusCode());
                        yield new NotProcessed(reason);
                    }
                    // Stripe is still processing a request with the same idempotency key.
                    case IdempotencyException _ -> new Unknown(reason);
                    default -> new Declined(reason);
                };
        return new CallFailedException(authorization, reason, e);
    }

    /// A request that Stripe rejected, or did not respond to.
    static final class CallFailedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Authorization authorization;

        CallFailedException(Authorization authorization, String reason, Throwable cause) {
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

        boolean isKeyRejected() {
            return getCause() instanceof AuthenticationException;
        }

        String reason() {
            return String.valueOf(getMessage());
        }
    }
}
