/// The views, problems and access checks that all controllers of orders share.
@NamedInterface("web")
@NullMarked
package com.winemall.order.orders.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
