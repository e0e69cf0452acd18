/// Sales in PostgreSQL. This SQL reads orders only through the view `sale_order`.
@NullMarked
package com.winemall.order.sales.persistence;

import org.jspecify.annotations.NullMarked;
