package com.winemall.gateway.ratelimit;

/// The token bucket of one person or one address.
record Limit(String key, RateLimitSettings.Bucket size) {

    long microsPerToken() {
        return Math.max(1, Math.round(1_000_000 / size.rate()));
    }
}
