/// The values that describe pools, arrivals, admissions and lots, and the [PoolOwner] that a
/// service implements.
@NullMarked
package com.winemall.firstcome.pool;

import org.jspecify.annotations.NullMarked;
