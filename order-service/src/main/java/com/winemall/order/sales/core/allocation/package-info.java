/// The stored rows of an allocation: shares, requests, orders and log entries. This bottom layer
/// has only immutable values.
@NullMarked
package com.winemall.order.sales.core.allocation;

import org.jspecify.annotations.NullMarked;
