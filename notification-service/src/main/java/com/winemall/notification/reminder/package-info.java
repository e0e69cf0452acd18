/// Reminders of releases: one email shortly before a release opens, to the customers who asked for
/// it, or who asked to hear of its wine.
@ApplicationModule(allowedDependencies = {"content", "lookup", "email"})
@NullMarked
package com.winemall.notification.reminder;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
