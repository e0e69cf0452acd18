/// Password hashing, and limits for guessing.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.password;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
