/// The kinds of emails, and the variables that each kind gives to its template.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.notification.content;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
