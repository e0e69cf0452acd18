/// Raises or lowers the prices of many wines together, with a preview and an undo. Begin with
/// `PriceChangeRepository`.
@ApplicationModule(allowedDependencies = {"catalogue", "wine"})
@NullMarked
package com.winemall.product.prices;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
