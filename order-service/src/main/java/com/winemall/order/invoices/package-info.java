/// Invoices and credit notes, which follow the bookings of orders (ADR 103). No other module knows
/// this one. Start reading at [com.winemall.order.invoices.InvoiceJob].
@ApplicationModule(
        allowedDependencies = {"orders :: *", "orders", "backoffice :: statement", "shop"})
@NullMarked
package com.winemall.order.invoices;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
