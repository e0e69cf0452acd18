/// What became of the entries to sale events, for operators.
@NullMarked
package com.winemall.order.sales.history;

import org.jspecify.annotations.NullMarked;
