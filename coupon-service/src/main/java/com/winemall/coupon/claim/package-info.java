/// Claims: a campaign's coupons in order of arrival, with a waitlist.
@ApplicationModule(allowedDependencies = {"campaign", "code"})
@NullMarked
package com.winemall.coupon.claim;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
