/// The OpenID Connect providers at which members may log in. Knows nothing of members.
@ApplicationModule(allowedDependencies = {"secret"})
@NullMarked
package com.winemall.user.oidc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
