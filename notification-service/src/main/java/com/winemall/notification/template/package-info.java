/// Renders the subject, the HTML and the plain text of a mail in the language of its recipient.
@ApplicationModule(allowedDependencies = {"content", "mail", "provider", "sending"})
@NullMarked
package com.winemall.notification.template;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
