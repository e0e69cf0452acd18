/// Reads sales and wines from the services that own them, at the moment when a reminder or an
/// announcement is written (ADR 11).
@ApplicationModule(allowedDependencies = {"content"})
@NullMarked
package com.winemall.notification.lookup;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
