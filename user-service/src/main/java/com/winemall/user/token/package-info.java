/// Access tokens and the keys that sign them.
@ApplicationModule(allowedDependencies = {"domain", "secret", "session"})
@NullMarked
package com.winemall.user.token;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
