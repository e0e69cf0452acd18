/// Receives product-service's replies.
@NullMarked
package com.winemall.order.sales.kafka;

import org.jspecify.annotations.NullMarked;
