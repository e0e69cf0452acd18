/// The keys with which integrations call the API (ADR 47).
@ApplicationModule(allowedDependencies = {"domain", "secret", "session", "token", "validation"})
@NullMarked
package com.winemall.user.apikey;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
