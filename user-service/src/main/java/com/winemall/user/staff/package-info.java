/// The shop's staff: invitations, roles, and who changed them.
@ApplicationModule(allowedDependencies = {"member", "password", "secret", "session"})
@NullMarked
package com.winemall.user.staff;

import org.springframework.modulith.ApplicationModule;
import org.jspecify.annotations.NullMarked;
