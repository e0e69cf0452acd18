package com.winemall.starter.database.lock;

import java.util.function.Supplier;

/// A reentrant lock to use instead of `synchronized` where a request may query the database while
/// holding it. The holder bypasses the back-office bulkhead, because customers and background work
/// would otherwise wait with it for a permit (priority inversion).
public final class QueryLock {

    private static final ScopedValue<QueryLock> HELD = ScopedValue.newInstance();

    public static boolean isAnyHeldByCurrentThread() {
        return HELD.isBound();
    }

    public synchronized <T> T call(Supplier<T> work) {
        return ScopedValue.where(HELD, this).call(work::get);
    }

    public synchronized void run(Runnable work) {
        ScopedValue.where(HELD, this).run(work);
    }
}
