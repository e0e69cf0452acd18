/// The service's secret and what is derived from it.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.user.secret;

import org.springframework.modulith.ApplicationModule;
import org.jspecify.annotations.NullMarked;
