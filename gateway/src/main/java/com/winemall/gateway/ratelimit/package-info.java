/// Rate limiting with token buckets. Start with [RateLimiter].
@ApplicationModule(allowedDependencies = {"client"})
@NullMarked
package com.winemall.gateway.ratelimit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
