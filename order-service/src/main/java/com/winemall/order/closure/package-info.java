/// Holidays: a time in which the shop takes no new orders (ADR 49).
@NullMarked
package com.winemall.order.closure;

import org.jspecify.annotations.NullMarked;
