/// What the other modules need to know about the shop itself: its holidays and its members.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.order.shop;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
