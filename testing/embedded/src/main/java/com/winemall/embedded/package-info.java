/// PostgreSQL, Kafka and Redis from Maven artifacts, as durable as in production.
@NullMarked
package com.winemall.embedded;

import org.jspecify.annotations.NullMarked;
