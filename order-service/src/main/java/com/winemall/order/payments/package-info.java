/// The requests to payment providers, their webhooks, and the comparison with their ledgers. Money
/// is captured after the stock is committed, and at most once.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders", "shop"})
@NullMarked
package com.winemall.order.payments;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
