package com.winemall.firstcome.rows;

import java.time.Instant;

/// A counter's value for one second.
public record CountPerSecond(Instant at, String code, long count) {

    /// @param name the Redis field name, `second:code`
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
