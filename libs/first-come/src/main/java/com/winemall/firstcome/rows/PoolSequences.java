package com.winemall.firstcome.rows;

/// The highest ticket and the highest number that a pool has issued.
public record PoolSequences(long ticket, long number) {}
