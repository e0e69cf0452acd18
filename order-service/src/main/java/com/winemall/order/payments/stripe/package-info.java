/// Payments by Stripe, for shops outside Korea.
@NullMarked
package com.winemall.order.payments.stripe;

import org.jspecify.annotations.NullMarked;
