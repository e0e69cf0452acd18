/// The customer directory for staff: search, notes and blocks.
@ApplicationModule(
        allowedDependencies = {"consent", "deletion", "domain", "email", "group", "session"})
@NullMarked
package com.winemall.user.directory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
