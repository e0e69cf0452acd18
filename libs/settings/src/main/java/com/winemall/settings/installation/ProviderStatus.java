package com.winemall.settings.installation;

import org.jspecify.annotations.Nullable;

/// The result of a read-only connection test against an external provider.
///
/// @param provider the provider name, such as `STRIPE`
/// @param state the test result
/// @param detail the provider's error code, or the kind of network failure
/// @param webhookReceived whether a correctly signed webhook has been handled; only for a payment
///   provider that works
public record ProviderStatus(
        String provider, State state, @Nullable String detail, @Nullable Boolean webhookReceived) {

    public ProviderStatus(String provider, State state, @Nullable String detail) {
        this(provider, state, detail, null);
    }

    public enum State {
        WORKS,
        NOT_SET_UP,
        KEY_REJECTED,
        /// The provider was not reached, or responded with an error that is not about the keys.
        NO_RESPONSE
    }
}
