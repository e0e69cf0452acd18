/// Payments by Stripe, for shops outside Korea.
@NullMarked
package com.winemall.order.providers.stripe;

import org.jspecify.annotations.NullMarked;
