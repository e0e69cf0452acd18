/// Idempotency keys: a retried request takes effect once and gets the original response.
@NullMarked
package com.winemall.starter.web.idempotency;

import org.jspecify.annotations.NullMarked;
