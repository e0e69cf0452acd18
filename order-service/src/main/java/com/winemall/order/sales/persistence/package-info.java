@NullMarked
package com.winemall.order.sales.persistence;

import org.jspecify.annotations.NullMarked;
