package com.winemall.starter.settings;

import com.winemall.starter.clients.api.StoredAmount;
import java.util.List;

/// A bean that stores amounts of money, which the merchant has to confirm before the shop's
/// currency changes.
public interface AmountSource {

    /// Returns each amount that can still affect an order.
    List<StoredAmount> amounts();
}
