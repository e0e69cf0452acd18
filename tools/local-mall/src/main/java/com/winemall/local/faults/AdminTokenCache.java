package com.winemall.local.faults;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.MallClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/// The access token of the local administrator, refreshed before it expires.
final class AdminTokenCache {

    /// Shorter than the token's lifetime.
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private final MallClient mall;
    private final Clock clock;
    private String token = "";
    private Instant refreshAt = Instant.MIN;

    AdminTokenCache(MallClient mall, Clock clock) {
        this.mall = mall;
        this.clock = clock;
    }

    synchronized String get() {
        if (clock.instant().isAfter(refreshAt)) {
            token = mall.login(Administrator.EMAIL, Administrator.PASSWORD);
            refreshAt = clock.instant().plus(MAX_AGE);
        }
        return token;
    }
}
