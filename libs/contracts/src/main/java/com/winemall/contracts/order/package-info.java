/// Events of order-service, and the values of an order's payment and return.
@NullMarked
package com.winemall.contracts.order;

import org.jspecify.annotations.NullMarked;
