/// Which path leads to which service, and how that service is called, for a client or for the
/// gateway itself. Start reading at [Routes].
@ApplicationModule(allowedDependencies = {"server"})
@NullMarked
package com.winemall.gateway.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
