package com.winemall.notification.lookup;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.NoticeMail;

/// A wine, as product-service describes it.
///
/// @param price the list price of one unit, in minor units
/// @param packSize the bottles in one unit
/// @param forSale whether it can be ordered outside a sale
public record Wine(ProductId id, LocalizedText title, long price, int packSize, boolean forSale) {

    public NoticeMail.ShownWine shownAt(long unitPrice) {
        return new NoticeMail.ShownWine(
                id, title, new Amount(unitPrice), packSize > 1 ? packSize : null);
    }
}
