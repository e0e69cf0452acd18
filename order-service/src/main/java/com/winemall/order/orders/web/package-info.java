/// The HTTP API of orders. The controllers of other modules use its views and problems.
@NamedInterface("web")
@NullMarked
package com.winemall.order.orders.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
