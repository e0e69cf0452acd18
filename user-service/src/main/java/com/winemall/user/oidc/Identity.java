package com.winemall.user.oidc;

import org.jspecify.annotations.Nullable;

/// The person who has logged in at a provider. Only issuer and subject identify them: an address
/// can pass to another person.
///
/// @param provider its id in the settings
/// @param emailConfirmed whether the provider has verified the address, and is trusted to do so
/// @param sealedToken the encrypted refresh token, if the provider needs it to end the link
public record Identity(
        String provider,
        String issuer,
        String subject,
        @Nullable String name,
        @Nullable String email,
        boolean emailConfirmed,
        @Nullable String sealedToken) {

    @Override
    public String toString() {
        return "(identity at " + provider + ")";
    }
}
