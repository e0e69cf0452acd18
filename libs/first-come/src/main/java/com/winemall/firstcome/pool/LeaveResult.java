package com.winemall.firstcome.pool;

public enum LeaveResult {
    LEFT,
    /// The person never was on the waitlist, has left it before, or is admitted.
    NOT_WAITING,
    /// The pool is being rebuilt. The caller should retry.
    NOT_READY
}
