/// Restock notices: emails to customers who asked to be notified when a wine is back in stock.
@ApplicationModule(allowedDependencies = {"content", "email", "template"})
@NullMarked
package com.winemall.notification.restock;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
