/// Announcements: the merchant's marketing for a release, an allocation or some wines, sent to the
/// customers who have agreed to it (ADR 11).
@ApplicationModule(allowedDependencies = {"content", "lookup", "email", "template"})
@NullMarked
package com.winemall.notification.announcement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
