/// Emails about orders: which messages lead to an email, and what it contains.
@ApplicationModule(allowedDependencies = {"content", "email", "restock", "webhook"})
@NullMarked
package com.winemall.notification.order;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
