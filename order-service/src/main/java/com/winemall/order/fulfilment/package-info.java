/// Fulfils paid orders: addresses, packing, carriers and pick-up.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders"})
@NullMarked
package com.winemall.order.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
