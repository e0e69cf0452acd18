/// Campaigns and the terms of their coupons.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.coupon.campaign;

import org.springframework.modulith.ApplicationModule;
import org.jspecify.annotations.NullMarked;
