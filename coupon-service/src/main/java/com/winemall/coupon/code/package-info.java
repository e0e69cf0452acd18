/// Coupon codes.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.coupon.code;

import org.springframework.modulith.ApplicationModule;
import org.jspecify.annotations.NullMarked;
