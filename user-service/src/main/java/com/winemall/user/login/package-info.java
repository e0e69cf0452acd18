/// Login, refresh and logout over HTTP.
@ApplicationModule(
        allowedDependencies = {
            "account",
            "email",
            "domain",
            "oidc",
            "passkey",
            "password",
            "twofactor",
            "secret",
            "session",
            "token"
        })
@NullMarked
package com.winemall.user.login;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
