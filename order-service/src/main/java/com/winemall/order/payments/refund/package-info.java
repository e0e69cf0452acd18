/// Refunds of captured payments.
@NullMarked
package com.winemall.order.payments.refund;

import org.jspecify.annotations.NullMarked;
