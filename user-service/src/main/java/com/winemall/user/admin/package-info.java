/// The first administrator, from configuration.
@ApplicationModule(allowedDependencies = {"domain", "password"})
@NullMarked
package com.winemall.user.admin;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
