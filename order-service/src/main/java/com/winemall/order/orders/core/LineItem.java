package com.winemall.order.orders.core;

import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A wine of an order.
///
/// @param name absent until stock is reserved
/// @param unitPrice in minor units; until stock is reserved 0, or the agreed price
/// @param quantity 0 if the line was cancelled or refunded
/// @param shownPrice that the customer was shown before ordering, for one unit; if the unit price
///   is higher, the customer is told
/// @param discount its share of the order's discount, in minor units
/// @param writtenOff units that were removed from the order and do not go back into the stock
public record LineItem(
        ProductId productId,
        @Nullable String name,
        long unitPrice,
        int quantity,
        @Nullable Long shownPrice,
        long discount,
        int writtenOff) {

    /// A line without name and price.
    public static LineItem ordered(ProductId productId, int quantity, @Nullable Long shownPrice) {
        return new LineItem(productId, null, 0, quantity, shownPrice, 0, 0);
    }

    /// A line whose price does not depend on the list price.
    public static LineItem agreed(ProductId productId, int quantity, long unitPrice) {
        return new LineItem(productId, null, unitPrice, quantity, unitPrice, 0, 0);
    }

    /// Whether one unit costs more than the customer was shown.
    public boolean hasRisen() {
        return shownPrice != null && unitPrice > shownPrice;
    }

    /// In minor units, before the discount.
    public long amount() {
        return Math.multiplyExact(unitPrice, quantity);
    }

    /// In minor units, after the discount.
    public long price() {
        return amount() - discount;
    }

    /// Returns the line with its name and price. Call it only after the stock is reserved, because
    /// the name is unknown until then.
    public PricedLine priced() {
        return new PricedLine(productId, Objects.requireNonNull(name), unitPrice, quantity);
    }

    public LineItem with(int units, long share, int lost) {
        return new LineItem(productId, name, unitPrice, units, shownPrice, share, lost);
    }
}
