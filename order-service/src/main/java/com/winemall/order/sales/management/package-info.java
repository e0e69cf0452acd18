/// The endpoints that create, show, change, run and cancel sales of any kind.
@NullMarked
package com.winemall.order.sales.management;

import org.jspecify.annotations.NullMarked;
