/// Queries over many orders: lists, the search, spending and saved choices.
@NamedInterface("queries")
@NullMarked
package com.winemall.order.orders.queries;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
