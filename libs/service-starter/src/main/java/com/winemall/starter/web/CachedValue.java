package com.winemall.starter.web;

import com.winemall.starter.database.lock.QueryLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches an expensive value, such as a count of many rows that every open console requests. The
/// value is reused for twenty times as long as it took to compute, so computing it never takes more
/// than a twentieth of a CPU core.
///
/// This class is thread-safe. Concurrent callers wait for a single computation, which prevents a
/// cache stampede.
public final class CachedValue<T> {

    private static final int TIMES = 20;

    private final QueryLock lock = new QueryLock();
    private @Nullable T value;
    private long usableUntil;

    public T get(Supplier<T> source) {
        return lock.call(() -> cachedOrComputed(source));
    }

    private T cachedOrComputed(Supplier<T> source) {
        long start = System.nanoTime();
        var last = value;
        if (last != null && start - usableUntil < 0) {
            return last;
        }
        var current = source.get();
        long end = System.nanoTime();
        value = current;
        usableUntil = end + TIMES * (end - start);
        return current;
    }
}
