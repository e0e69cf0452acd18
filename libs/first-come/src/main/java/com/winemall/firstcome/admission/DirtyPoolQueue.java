package com.winemall.firstcome.admission;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Pools that were changed in PostgreSQL and have to be reconciled with Redis at once. If there are
/// too many, the rest is found at the next regular reconciliation. This class is thread-safe.
public class DirtyPoolQueue {

    private static final int MAX = 10_000;

    private final BlockingQueue<UUID> pools = new LinkedBlockingQueue<>(MAX);

    public void add(UUID poolId) {
        pools.offer(poolId);
    }

    /// Blocks until a pool is dirty or the timeout expires.
    public Set<UUID> take(Duration timeout) throws InterruptedException {
        Set<UUID> poolIds = new LinkedHashSet<>();
        var first = pools.poll(Math.max(0, timeout.toNanos()), TimeUnit.NANOSECONDS);
        if (first != null) {
            poolIds.add(first);
            pools.drainTo(poolIds);
        }
        return poolIds;
    }
}
