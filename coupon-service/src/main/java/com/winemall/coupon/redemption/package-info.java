/// The saga's coupon step: an order redeems a coupon or returns it.
@ApplicationModule(allowedDependencies = {"campaign", "code"})
@NullMarked
package com.winemall.coupon.redemption;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
