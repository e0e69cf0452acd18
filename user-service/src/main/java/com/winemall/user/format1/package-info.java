/// The part of the conversion from format 1 that needs the service's secret, which a run that only
/// migrates does not have.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.format1;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
