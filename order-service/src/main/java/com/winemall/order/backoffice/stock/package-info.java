/// The lookup of departed bottles, which product-service needs to evaluate a stock count.
@NullMarked
package com.winemall.order.backoffice.stock;

import org.jspecify.annotations.NullMarked;
