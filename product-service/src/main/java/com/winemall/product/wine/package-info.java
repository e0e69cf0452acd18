/// A wine's fields, with their validation and JSON. Begin with `Wine`.
@ApplicationModule(allowedDependencies = "vocabulary")
@NullMarked
package com.winemall.product.wine;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
