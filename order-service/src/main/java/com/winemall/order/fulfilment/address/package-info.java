/// Helps a customer to enter an address, with earlier addresses, a search, and the rules of each
/// country.
@NullMarked
package com.winemall.order.fulfilment.address;

import org.jspecify.annotations.NullMarked;
