@NullMarked
package com.winemall.order.sales.web;

import org.jspecify.annotations.NullMarked;
