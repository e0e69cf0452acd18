package com.winemall.firstcome.redis;

import java.util.List;

/// The Redis keys of a pool. `lua/pool.lua` explains them.
public final class PoolKeys {

    private static final List<String> PARTS =
            List.of(
                    "pool",
                    "people",
                    "waitlist",
                    "entries",
                    "ended",
                    "results",
                    "entry-queue",
                    "seconds",
                    "lots",
                    "lot-arrivals",
                    "unreported");

    private PoolKeys() {}

    /// In the order in which every script takes them.
    public static List<String> of(String poolId) {
        return PARTS.stream().map(part -> of(poolId, part)).toList();
    }

    public static String of(String poolId, String part) {
        return "first-come:{" + poolId + "}:" + part;
    }
}
