/// An hourly email to operations while dead letters are waiting.
@ApplicationModule(allowedDependencies = {"content", "email"})
@NullMarked
package com.winemall.notification.deadletters;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
