/// The merchant's groups of customers.
@ApplicationModule(allowedDependencies = {"member"})
@NullMarked
package com.winemall.user.group;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
