package com.winemall.order.fulfilment.checkout;

import com.winemall.order.fulfilment.address.AddressRules;
import com.winemall.order.fulfilment.address.DeliveryQuote;
import com.winemall.order.orders.payments.OrderPaymentMethod;
import com.winemall.order.orders.queries.SavedChoices;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a client needs to offer the payment of an order without further requests.
///
/// @param methods the payment methods available to the customer
/// @param saved the choices to preselect; absent if the order already has its `fulfilment`
/// @param addressRules the rules for the address fields; present if delivery is preselected
/// @param addressQuote the delivery cost for the newest saved address; present if delivery is
///   preselected and the shop delivers there
public record OrderCheckout(
        List<OrderPaymentMethod> methods,
        @Nullable SavedChoices saved,
        @Nullable AddressRules addressRules,
        @Nullable AddressQuote addressQuote) {

    /// A delivery quote, with the destination and subtotal for which it is valid.
    ///
    /// @param country the destination's ISO 3166-1 alpha-2 code
    /// @param postalCode the destination's postal code; empty if it has none
    /// @param subtotal the order's subtotal, in minor units of the shop's currency
    /// @param quote the delivery quote
    public record AddressQuote(
            String country, String postalCode, long subtotal, DeliveryQuote quote) {}
}
