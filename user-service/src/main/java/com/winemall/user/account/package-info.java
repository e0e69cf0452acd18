/// Sign-up, and a user's own profile and sessions.
@ApplicationModule(
        allowedDependencies = {
            "authentication",
            "consent",
            "domain",
            "email",
            "password",
            "secret",
            "session",
            "validation"
        })
@NullMarked
package com.winemall.user.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
