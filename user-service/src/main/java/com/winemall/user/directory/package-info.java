/// What staff see of the customers, and keep about them.
@ApplicationModule(allowedDependencies = {"consent", "email", "group", "member", "session"})
@NullMarked
package com.winemall.user.directory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
