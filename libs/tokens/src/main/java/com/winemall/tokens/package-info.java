/// Verifies JWT access tokens, in the gateway and in each service.
@NullMarked
package com.winemall.tokens;

import org.jspecify.annotations.NullMarked;
