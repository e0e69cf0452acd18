package com.winemall.firstcome.pool;

/// The highest ticket and the highest number that a pool has issued.
public record PoolSequences(long ticket, long number) {}
