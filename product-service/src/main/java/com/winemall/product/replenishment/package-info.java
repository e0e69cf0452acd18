/// Orders products from the supplier when they run low, and counts its deliveries.
@ApplicationModule(allowedDependencies = {"stock", "stock :: core"})
@NullMarked
package com.winemall.product.replenishment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
