package com.winemall.firstcome.pool;

public enum PoolState {
    OPEN,
    PAUSED,
    /// No new admissions; earlier ones are still being stored.
    CLOSED,
    /// All admissions are stored.
    SETTLED
}
