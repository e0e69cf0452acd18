/// Payments that a customer's bank disputes.
@NullMarked
package com.winemall.order.payments.dispute;

import org.jspecify.annotations.NullMarked;
