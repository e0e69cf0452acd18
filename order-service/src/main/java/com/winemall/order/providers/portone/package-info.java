/// Payments in Korea by PortOne.
@NullMarked
package com.winemall.order.providers.portone;

import org.jspecify.annotations.NullMarked;
