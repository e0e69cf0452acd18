/// The endpoints with which customers take part in a sale of any kind. They pass each request to
/// `release`, `allocation` or `ballot`.
@NullMarked
package com.winemall.order.sales.entry;

import org.jspecify.annotations.NullMarked;
