/// Releases: `com.winemall.firstcome` admits the customers, and this package places an order for
/// each admission. It also has their waitlists, reports and allocation requests.
@NullMarked
package com.winemall.order.sales.release;

import org.jspecify.annotations.NullMarked;
