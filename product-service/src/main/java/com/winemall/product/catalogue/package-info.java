/// Stores and serves the wines, with their former prices. Begin with `ProductController`.
@ApplicationModule(allowedDependencies = {"stock", "vocabulary", "wine"})
@NullMarked
package com.winemall.product.catalogue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
