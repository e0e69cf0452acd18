/// Two-factor authentication: codes of an app on the user's phone.
@ApplicationModule(
        allowedDependencies = {
            "authentication",
            "domain",
            "passkey",
            "password",
            "secret",
            "session",
            "staff"
        })
@NullMarked
package com.winemall.user.twofactor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
