/// Idempotency keys: a request that is sent twice creates once and gets the same answer twice.
@NullMarked
package com.winemall.starter.web.idempotency;

import org.jspecify.annotations.NullMarked;
