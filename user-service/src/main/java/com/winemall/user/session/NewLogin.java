package com.winemall.user.session;

import com.winemall.contracts.CustomerId;
import org.jspecify.annotations.Nullable;

/// A login to start.
///
/// @param provider the provider ID; null for a login with a password or a passkey
/// @param userAgent the header of the request that logs in
/// @param formerGuestId the guest that the browser was before this login
public record NewLogin(
        CustomerId customerId,
        @Nullable String provider,
        @Nullable String userAgent,
        @Nullable CustomerId formerGuestId) {}
