package com.winemall.firstcome.pool;

import java.util.UUID;

/// Names an item by its pool and its position, as admissions do.
public record ItemKey(UUID poolId, int item) {}
