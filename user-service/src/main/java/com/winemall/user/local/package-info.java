/// For the local mall only.
@ApplicationModule(
        allowedDependencies = {"domain", "password", "secret", "session", "token", "validation"})
@NullMarked
package com.winemall.user.local;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
