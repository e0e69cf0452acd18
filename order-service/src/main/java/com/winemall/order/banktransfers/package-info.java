/// Finds the orders that the transfers on a bank statement pay (ADR 105). Staff upload the
/// statement and confirm the matches, and the rules of offline payments record the money.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders", "sales :: conflicts", "shop"})
@NullMarked
package com.winemall.order.banktransfers;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
