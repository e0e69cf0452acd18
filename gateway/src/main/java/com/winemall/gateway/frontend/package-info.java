/// The shop's web pages, as built by the module `frontend`, and the page of the API's
/// documentation. The gateway serves both because the login cookies need the frontend and the API
/// on one origin. Most of their tests are in `testing/shop`. Start reading at [DocumentRoute].
@ApplicationModule(
        allowedDependencies = {"access", "cache", "client", "overload", "routing", "server"})
@NullMarked
package com.winemall.gateway.frontend;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
