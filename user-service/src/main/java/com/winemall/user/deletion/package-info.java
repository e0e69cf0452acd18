/// Account deletion, by the user or by staff.
@ApplicationModule(
        allowedDependencies = {"authentication", "domain", "email", "password", "session"})
@NullMarked
package com.winemall.user.deletion;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
