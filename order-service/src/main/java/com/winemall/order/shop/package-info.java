/// The state of the shop itself: whether it has opened, its holidays, the versions of its terms,
/// and whether a data loss stops selling or shipping. This module also looks up users, SKUs and
/// stock in other services.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.order.shop;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
