package com.winemall.order.invoices;

import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.orders.queries.RecipientRules;

/// Decides the address of a buyer who has given no billing address.
final class BuyerRules {

    private BuyerRules() {}

    /// Gives the buyer the delivery address if the parcel is addressed to them. Any other parcel is
    /// a gift, whose address is not the buyer's.
    static Invoice.Buyer at(Invoice.Delivery delivery, Invoice.Buyer buyer) {
        var recipient = delivery.name();
        return delivery.address() != null
                        && recipient != null
                        && RecipientRules.isCustomer(recipient, buyer.name())
                ? Invoice.Buyer.consumer(buyer.name(), delivery.address())
                : buyer;
    }
}
