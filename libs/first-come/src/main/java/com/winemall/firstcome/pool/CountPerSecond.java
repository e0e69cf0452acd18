package com.winemall.firstcome.pool;

import java.time.Instant;

/// How often something was counted in one second.
public record CountPerSecond(Instant at, String code, long count) {

    /// @param name `second:code`, the field in Redis
    public static CountPerSecond of(String name, long count) {
        int colon = name.indexOf(':');
        return new CountPerSecond(
                Instant.ofEpochSecond(Long.parseLong(name.substring(0, colon))),
                name.substring(colon + 1),
                count);
    }

    public String name() {
        return at.getEpochSecond() + ":" + code;
    }
}
