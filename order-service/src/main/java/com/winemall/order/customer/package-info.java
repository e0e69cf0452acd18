/// What staff need to know when a customer calls.
@NullMarked
package com.winemall.order.customer;

import org.jspecify.annotations.NullMarked;
