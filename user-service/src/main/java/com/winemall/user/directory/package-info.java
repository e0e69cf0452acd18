/// What staff see of the customers, and store about them.
@ApplicationModule(
        allowedDependencies = {"consent", "deletion", "domain", "email", "group", "session"})
@NullMarked
package com.winemall.user.directory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
