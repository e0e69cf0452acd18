/// Checks of this service's own data.
@ApplicationModule(allowedDependencies = {"stock"})
@NullMarked
package com.winemall.product.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
