/// Opens, changes and closes pools, and reconciles Redis with PostgreSQL. Start reading at
/// [PoolService], and then at [PoolReconciliationJob].
@NullMarked
package com.winemall.firstcome.upkeep;

import org.jspecify.annotations.NullMarked;
