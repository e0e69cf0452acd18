/// Claims the mails that are due, and hands them to the provider at the configured rate. The
/// provider is never called twice for a mail that it may have sent.
@ApplicationModule(allowedDependencies = {"content", "mail", "provider"})
@NullMarked
package com.winemall.notification.sending;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
