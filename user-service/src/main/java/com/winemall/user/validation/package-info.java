/// The constraints that requests of several features share, and their OpenAPI schemas.
@ApplicationModule(allowedDependencies = {"password"})
@NullMarked
package com.winemall.user.validation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
