/// The shop's web pages, as built by the module `pages`. The gateway serves them because the login
/// cookies need pages and API on one origin; an extra server would only be another route. Their
/// browser tests are here, too: they need the real cookies, headers and Content-Security-Policy.
@ApplicationModule(
        allowedDependencies = {"authentication", "ratelimit", "routing", "server", "shared"})
@NullMarked
package com.winemall.gateway.pages;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
