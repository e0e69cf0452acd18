/// The APIs of coupon-service that other services call.
@NullMarked
package com.winemall.starter.clients.api.coupon;

import org.jspecify.annotations.NullMarked;
