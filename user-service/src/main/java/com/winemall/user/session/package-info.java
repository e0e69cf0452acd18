/// Logins and their refresh tokens.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.session;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
