/// The emails with an invoice or a credit note.
@ApplicationModule(allowedDependencies = {"content", "email", "provider", "sending", "webhook"})
@NullMarked
package com.winemall.notification.invoice;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
