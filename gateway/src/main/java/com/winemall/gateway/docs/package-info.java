/// The API documentation page.
@ApplicationModule(allowedDependencies = {"routing"})
@NullMarked
package com.winemall.gateway.docs;

import org.springframework.modulith.ApplicationModule;
import org.jspecify.annotations.NullMarked;
