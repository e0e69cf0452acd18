/// What becomes of orders when an account is blocked or deleted, or a guest's orders are claimed.
@NamedInterface("accounts")
@NullMarked
package com.winemall.order.orders.accounts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
