/// The merchant's groups of customers.
@ApplicationModule(allowedDependencies = {"domain", "validation"})
@NullMarked
package com.winemall.user.group;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
