/// Names, addresses, languages, groups and consents of customers, as a read model of user-service's
/// events.
@ApplicationModule(
        allowedDependencies = {"content", "email", "reminder", "restock", "staff", "webhook"})
@NullMarked
package com.winemall.notification.customer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
