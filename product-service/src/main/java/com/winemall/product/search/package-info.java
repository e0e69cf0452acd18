/// Finds wines by typed words and by filters (ADR 32).
@ApplicationModule(allowedDependencies = {"catalogue", "vocabulary", "wine"})
@NullMarked
package com.winemall.product.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
