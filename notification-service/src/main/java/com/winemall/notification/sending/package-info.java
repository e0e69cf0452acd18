/// Claims the emails that are due, and hands them to the provider at the configured rate. The
/// provider is never called twice for an email that it may have sent.
@ApplicationModule(allowedDependencies = {"content", "email", "provider"})
@NullMarked
package com.winemall.notification.sending;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
