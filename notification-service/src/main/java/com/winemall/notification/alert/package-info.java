/// Alerts for a shop without Prometheus: emails to the administrators, and the uptime URL (ADR 27).
@ApplicationModule(allowedDependencies = {"content", "email", "staff"})
@NullMarked
package com.winemall.notification.alert;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
