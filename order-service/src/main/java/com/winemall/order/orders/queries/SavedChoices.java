package com.winemall.order.orders.queries;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The choices of a customer's last 100 orders, which every checkout preselects.
///
/// @param fulfilmentType the fulfilment method of the last order that has one
/// @param storeId the pick-up store of that order
/// @param method the offline payment method of that order
/// @param confirmedAge the highest minimum age that the customer confirmed, in years
/// @param unpaidOrderId the last order that is pending, or awaits an online payment
/// @param addresses the last 10 distinct delivery addresses, newest first
public record SavedChoices(
        Fulfilment.@Nullable Type fulfilmentType,
        @Nullable StoreId storeId,
        @Nullable PaymentMethod method,
        @Nullable Integer confirmedAge,
        @Nullable OrderId unpaidOrderId,
        List<RecentAddress> addresses) {

    /// A delivery address from a previous order.
    ///
    /// @param id the ID of the most recent order with this address
    /// @param address the delivery address
    /// @param note the delivery instructions on that order
    /// @param own whether the recipient is the customer. Preselect only such an address, because
    ///   any other parcel was a gift.
    public record RecentAddress(
            OrderId id, Fulfilment.Address address, @Nullable String note, boolean own) {}
}
