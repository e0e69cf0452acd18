@NullMarked
package com.winemall.product.stock.http;

import org.jspecify.annotations.NullMarked;
