/// Captured money on its way back to the customer.
@NullMarked
package com.winemall.order.payments.refund;

import org.jspecify.annotations.NullMarked;
