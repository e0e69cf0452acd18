/// Who is calling: access tokens and session cookies.
@ApplicationModule(allowedDependencies = {"problem", "ratelimit", "routing"})
@NullMarked
package com.winemall.gateway.authentication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
