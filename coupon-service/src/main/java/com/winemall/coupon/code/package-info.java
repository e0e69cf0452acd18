/// Coupon codes.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.coupon.code;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
