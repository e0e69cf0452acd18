/// The HTTP API that shows what became of emails, sends one again, and sends a test email.
@ApplicationModule(allowedDependencies = {"content", "email", "template"})
@NullMarked
package com.winemall.notification.history;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
