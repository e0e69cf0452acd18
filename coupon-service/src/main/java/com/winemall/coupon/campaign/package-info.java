/// Campaigns and the terms of their coupons.
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.winemall.coupon.campaign;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
