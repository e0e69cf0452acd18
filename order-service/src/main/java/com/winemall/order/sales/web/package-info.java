/// The HTTP API under `/api/events`, which releases and allocations share.
@NullMarked
package com.winemall.order.sales.web;

import org.jspecify.annotations.NullMarked;
