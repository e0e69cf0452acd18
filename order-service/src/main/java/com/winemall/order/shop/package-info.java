/// What the other modules need to know about the shop itself: whether it has opened, its holidays,
/// its members, and the merchant's numbers of its wines.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.order.shop;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
