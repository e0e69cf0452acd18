/// Entries to a release. `com.winemall.firstcome` admits the customers, and this package places an
/// order for each admission. A refused entry needs no database.
@NullMarked
package com.winemall.order.sales.entry;

import org.jspecify.annotations.NullMarked;
