/// The [Client] that a request comes from, and the [Quota] that limits its share of a resource.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.gateway.client;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
