/// What staff need to know when a customer calls.
@NullMarked
package com.winemall.order.backoffice.customer;

import org.jspecify.annotations.NullMarked;
