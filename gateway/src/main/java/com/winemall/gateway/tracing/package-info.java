/// One trace for each request, from the gateway to the last service.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.gateway.tracing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
