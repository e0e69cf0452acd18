/// The HTTP API that shows what became of mails, sends one again, and sends a test mail.
@ApplicationModule(allowedDependencies = {"content", "mail", "template"})
@NullMarked
package com.winemall.notification.history;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
