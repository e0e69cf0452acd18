/// Opens, changes and closes pools, and reconciles Redis with PostgreSQL. Start reading at
/// [PoolService], and then at [PoolReconciliationJob].
@NullMarked
package com.winemall.firstcome.reconciliation;

import org.jspecify.annotations.NullMarked;
