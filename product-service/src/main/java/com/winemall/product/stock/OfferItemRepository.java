package com.winemall.product.stock;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;

/// Translates between the id of an offer, which clients know, and those of its items, which have
/// the earmarks and allotments. The first item has the id of the offer, and is not stored.
public interface OfferItemRepository {

    /// Has no effect if the item is known.
    void add(SaleId offer, SaleId item);

    SaleId offerOf(SaleId item);

    /// Returns the item that is planned or open with this wine, or else the first item.
    SaleId itemOf(SaleId offer, ProductId wine);
}
