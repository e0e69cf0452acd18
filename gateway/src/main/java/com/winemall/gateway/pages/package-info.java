/// The shop's web pages, as built by the module `pages`. The gateway serves them because the login
/// cookies need the pages and the API on one origin. Their tests are in `testing/shop`.
@ApplicationModule(
        allowedDependencies = {"authentication", "ratelimit", "routing", "server", "shared"})
@NullMarked
package com.winemall.gateway.pages;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
