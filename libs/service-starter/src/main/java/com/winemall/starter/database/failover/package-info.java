/// Evicts connections to the old PostgreSQL primary after a failover.
@NullMarked
package com.winemall.starter.database.failover;

import org.jspecify.annotations.NullMarked;
