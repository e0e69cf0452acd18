/// Receives the replies of product-service and notification-service.
@NullMarked
package com.winemall.order.sales.kafka;

import org.jspecify.annotations.NullMarked;
