package com.winemall.user.session;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A login that has just begun or has been refreshed.
///
/// @param refreshedAt when the login was last seen to be open, which dates its access token
/// @param provider the provider ID; null for a login with a password or a passkey
/// @param refreshToken the newest one
/// @param formerGuestId the guest that the browser was before this login
public record Session(
        UUID id,
        Instant beganAt,
        Instant refreshedAt,
        @Nullable String provider,
        Secret refreshToken,
        @Nullable CustomerId formerGuestId) {

    private static final Duration LIFETIME_OF_CUSTOMERS = Duration.ofDays(90);
    private static final Duration LIFETIME_OF_STAFF = Duration.ofHours(12);

    /// Whether the login may get another access token. Staff must have logged in with their
    /// password or a passkey.
    ///
    /// @param role the user's present one, which may have changed since the login began
    public boolean isRefreshable(Role role, Instant now) {
        return isRefreshable(beganAt, provider, role, now);
    }

    static boolean isRefreshable(
            Instant beganAt, @Nullable String provider, Role role, Instant now) {
        return role == Role.CUSTOMER
                ? now.isBefore(beganAt.plus(LIFETIME_OF_CUSTOMERS))
                : provider == null && now.isBefore(beganAt.plus(LIFETIME_OF_STAFF));
    }
}
