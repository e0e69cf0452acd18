@NullMarked
package com.winemall.order.orders.persistence;

import org.jspecify.annotations.NullMarked;
