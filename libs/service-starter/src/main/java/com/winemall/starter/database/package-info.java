/// Everything about the service's PostgreSQL database: SQL and JPA, commits, migrations, `LISTEN`
/// and `NOTIFY`, failovers, and the data loss that a failover can cause.
@NullMarked
package com.winemall.starter.database;

import org.jspecify.annotations.NullMarked;
