/// Sends the changes of customers' orders, queue positions and coupons to the gateways, which have
/// the connections of the open pages (ADR 52).
@NullMarked
package com.winemall.order.live;

import org.jspecify.annotations.NullMarked;
