/// Photos of wines: uploads, downloads for imports, and smaller copies.
@ApplicationModule(allowedDependencies = "catalogue")
@NullMarked
package com.winemall.product.photos;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
