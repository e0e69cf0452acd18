/// What helps a customer to enter an address: earlier ones, a search, and the rules of countries.
@NullMarked
package com.winemall.order.fulfilment.address;

import org.jspecify.annotations.NullMarked;
