/// The shop's staff: invitations, roles, and who changed them.
@ApplicationModule(
        allowedDependencies = {"apikey", "domain", "passkey", "password", "secret", "session"})
@NullMarked
package com.winemall.user.staff;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
