/// Sends one rendered email through Amazon SES or an SMTP server, and reports what became of it.
@ApplicationModule(allowedDependencies = {"content", "email"})
@NullMarked
package com.winemall.notification.provider;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
