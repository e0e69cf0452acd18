/// Login, refresh and logout over HTTP.
@ApplicationModule(
        allowedDependencies = {
            "account",
            "authentication",
            "domain",
            "email",
            "oidc",
            "passkey",
            "password",
            "secret",
            "session",
            "token",
            "twofactor",
            "validation"
        })
@NullMarked
package com.winemall.user.login;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
