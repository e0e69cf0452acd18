/// Orders products from the factory when they run low, and counts its deliveries.
@ApplicationModule(allowedDependencies = {"stock"})
@NullMarked
package com.winemall.product.replenishment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
