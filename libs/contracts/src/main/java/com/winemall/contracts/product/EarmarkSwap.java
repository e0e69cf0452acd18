package com.winemall.contracts.product;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;

/// The first item of a planned offer has exchanged its wine with another item, so their earmarks
/// change places. The commands of both items carry the swap, and the first to arrive applies it.
///
/// @param firstItemId the item that has the ID of the offer
/// @param version the version of the first item's new plan
/// @param productId the wine that moves from the first item to the other
public record EarmarkSwap(
        SaleId firstItemId, int version, ProductId productId, SaleId otherItemId) {}
