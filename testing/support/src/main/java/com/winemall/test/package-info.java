/// Support for the services' tests, with real PostgreSQL, Kafka and Redis servers.
@NullMarked
package com.winemall.test;

import org.jspecify.annotations.NullMarked;
