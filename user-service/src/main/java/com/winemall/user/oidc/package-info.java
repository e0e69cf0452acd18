/// The OpenID Connect providers at which users may log in. Knows nothing of users.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.oidc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
