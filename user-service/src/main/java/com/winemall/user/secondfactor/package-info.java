/// A second factor beside the password: codes of an app on the member's phone.
@ApplicationModule(
        allowedDependencies = {"member", "passkey", "password", "secret", "session", "staff"})
@NullMarked
package com.winemall.user.secondfactor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
