/// The shop's closed days and the public holidays, which move deadlines.
@NamedInterface("calendar")
@NullMarked
package com.winemall.order.orders.calendar;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
