/// Links in emails, which confirm an address, log in, reset a password or claim an imported
/// account.
@ApplicationModule(
        allowedDependencies = {
            "authentication",
            "consent",
            "domain",
            "passkey",
            "password",
            "secret",
            "session",
            "staff",
            "twofactor",
            "validation"
        })
@NullMarked
package com.winemall.user.email;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
