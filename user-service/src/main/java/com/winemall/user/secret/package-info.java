/// The service's secret and what is derived from it.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.user.secret;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
