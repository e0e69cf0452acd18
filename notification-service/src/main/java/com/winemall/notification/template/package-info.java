/// Renders the subject, the HTML and the plain text of an email in the language of its recipient.
@ApplicationModule(allowedDependencies = {"content", "email", "provider", "sending"})
@NullMarked
package com.winemall.notification.template;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
