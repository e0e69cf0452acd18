/// Verifies a user's password, at login and before a sensitive change.
@ApplicationModule(allowedDependencies = {"domain", "password", "session"})
@NullMarked
package com.winemall.user.authentication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
