/// Emails to the stock manager and the ad manager of a product, and to the administrators.
@ApplicationModule(allowedDependencies = {"content", "email"})
@NullMarked
package com.winemall.notification.staff;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
