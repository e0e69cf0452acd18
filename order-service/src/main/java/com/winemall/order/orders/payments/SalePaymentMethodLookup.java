package com.winemall.order.orders.payments;

import com.winemall.contracts.SaleId;
import com.winemall.settings.payment.OfferedMethod;
import java.util.List;

/// Looks up a sale's payment methods, without a dependency on the sales module.
public interface SalePaymentMethodLookup {

    /// Returns an empty list if the sale has the shop's methods.
    List<OfferedMethod> paymentMethodsOf(SaleId sale);
}
