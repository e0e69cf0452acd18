/// The HTTP API under `/api/sales`, which all kinds of sales share.
@NullMarked
package com.winemall.order.sales.web;

import org.jspecify.annotations.NullMarked;
