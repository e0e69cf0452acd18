/// Reminders of releases: one email shortly before a release opens, to the customers who requested
/// it, or who have a back-in-stock subscription to its wine.
@ApplicationModule(allowedDependencies = {"content", "lookup", "email"})
@NullMarked
package com.winemall.notification.reminder;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
