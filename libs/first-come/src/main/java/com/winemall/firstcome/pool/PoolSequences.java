package com.winemall.firstcome.pool;

/// The highest ticket and the highest number that a pool has given out.
public record PoolSequences(long ticket, long number) {}
