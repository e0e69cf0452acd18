/// Suspends advertisements while a product is sold out.
@ApplicationModule(allowedDependencies = {"stock", "stock :: core"})
@NullMarked
package com.winemall.product.advertisement;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
