/// The HTTP clients that look up users, SKUs, stock and bottle sizes in other services.
@NullMarked
package com.winemall.order.shop.clients;

import org.jspecify.annotations.NullMarked;
