/// product-service: the catalogue and the inventory, with its holds and backorders.
@NullMarked
package com.winemall.product;

import org.jspecify.annotations.NullMarked;
