/// Payments in Korea by PortOne.
@NullMarked
package com.winemall.order.payments.portone;

import org.jspecify.annotations.NullMarked;
