/// The entries of customers to sales. In a release, `com.winemall.firstcome` admits the customers,
/// and this package places an order for each admission. The entries to allocations and ballots are
/// decided in PostgreSQL.
@NullMarked
package com.winemall.order.sales.entry;

import org.jspecify.annotations.NullMarked;
