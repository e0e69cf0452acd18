/// Fulfils paid orders and handles returns: addresses, packing, carriers, pick-up and withdrawals.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders"})
@NullMarked
package com.winemall.order.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
