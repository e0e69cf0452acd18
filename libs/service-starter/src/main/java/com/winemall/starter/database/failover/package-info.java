/// Ends the connections to a PostgreSQL server that another one has replaced.
@NullMarked
package com.winemall.starter.database.failover;

import org.jspecify.annotations.NullMarked;
