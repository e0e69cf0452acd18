package com.winemall.settings;

import org.jspecify.annotations.Nullable;

/// What came of asking an outside company with the shop's keys, in a call that changes nothing.
///
/// @param provider its name in [Providers], such as `STRIPE`
/// @param detail the provider's error code, or the kind of network failure
public record ProviderStatus(String provider, State state, @Nullable String detail) {

    public enum State {
        WORKS,
        NOT_SET_UP,
        KEY_REFUSED,
        /// The provider was not reached, or answered with an error that is not about the keys.
        NO_ANSWER
    }
}
