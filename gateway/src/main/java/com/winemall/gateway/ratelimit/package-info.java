/// Limits how often a customer and an address may call.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.gateway.ratelimit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
