/// The payment provider's webhooks.
@NullMarked
package com.winemall.order.payments.webhook;

import org.jspecify.annotations.NullMarked;
