/// The legal documents that are attached to an order confirmation.
@ApplicationModule(allowedDependencies = {"content", "email", "provider", "sending"})
@NullMarked
package com.winemall.notification.contract;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
