/// The clients of payment providers, their webhooks, and the comparison with their ledgers.
@ApplicationModule(allowedDependencies = {"orders :: *", "orders", "shop"})
@NullMarked
package com.winemall.order.providers;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
