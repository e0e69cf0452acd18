package com.winemall.gateway.ratelimit;

import java.time.Duration;

/// How long a request waits for Redis before the gateway uses its [LocalTokenBucketStore]. Tests
/// use a longer time.
public record BucketsTimeout(Duration value) {}
