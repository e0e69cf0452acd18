/// The finder, problems and views that the endpoints of all kinds of sales share.
@NullMarked
package com.winemall.order.sales.web;

import org.jspecify.annotations.NullMarked;
