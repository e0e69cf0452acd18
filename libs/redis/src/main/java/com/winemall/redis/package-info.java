/// The connection to Redis that the gateway and the services use (ADR 80).
@NullMarked
package com.winemall.redis;

import org.jspecify.annotations.NullMarked;
