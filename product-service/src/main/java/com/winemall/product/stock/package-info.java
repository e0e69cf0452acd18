/// The inventory, with its holds and backorders: no unit is sold twice, unpaid orders release their
/// units, and backorders are filled in order.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.product.stock;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
