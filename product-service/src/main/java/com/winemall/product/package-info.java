/// product-service: products, their stock, holds and backorders.
@NullMarked
package com.winemall.product;

import org.jspecify.annotations.NullMarked;
