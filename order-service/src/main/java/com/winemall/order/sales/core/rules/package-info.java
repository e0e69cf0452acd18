/// The top layer: all rules that change a sale. They share one package so that the mutable state of
/// [LockedSale] stays package-private.
@NullMarked
package com.winemall.order.sales.core.rules;

import org.jspecify.annotations.NullMarked;
