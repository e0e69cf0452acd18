/// The API documentation page.
@ApplicationModule(allowedDependencies = {"routing"})
@NullMarked
package com.winemall.gateway.docs;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
