package com.winemall.order.orders;

import com.winemall.contracts.SaleId;
import com.winemall.settings.OfferedMethod;
import java.util.List;

/// Tells this module, which does not know sales, how the orders of a sale may be paid.
public interface SalePaymentMethodLookup {

    /// Returns an empty list if the sale has the shop's methods.
    List<OfferedMethod> paymentMethodsOf(SaleId sale);
}
