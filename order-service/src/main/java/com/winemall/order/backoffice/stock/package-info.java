/// What product-service looks up before it compares a count with its books.
@NullMarked
package com.winemall.order.backoffice.stock;

import org.jspecify.annotations.NullMarked;
