/// Gets a paid order to its customer, and takes wine back: addresses, packing, carriers, pick-up
/// and withdrawals.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders"})
@NullMarked
package com.winemall.order.fulfilment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
