/// A customer's coupons.
@ApplicationModule(allowedDependencies = {"campaign", "code"})
@NullMarked
package com.winemall.coupon.wallet;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
