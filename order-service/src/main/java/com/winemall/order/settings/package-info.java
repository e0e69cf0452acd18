/// The owner of the merchant's settings: their forms, rules and history, and their publication (ADR
/// 61). Other modules read them from [com.winemall.settings.CurrentSettings].
@ApplicationModule(allowedDependencies = {"orders :: *", "orders"})
@NullMarked
package com.winemall.order.settings;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
