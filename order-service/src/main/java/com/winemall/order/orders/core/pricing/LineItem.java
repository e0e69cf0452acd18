package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Units;
import com.winemall.contracts.pricing.PricedLine;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An order line.
///
/// @param title the wine's name; absent until stock is reserved
/// @param unitPrice the unit price in minor units; 0 or the agreed price until stock is reserved
/// @param quantity the number of units; 0 if the line was cancelled or refunded
/// @param expectedPrice the unit price shown before ordering, in minor units. The customer is
///   notified if the actual price is higher
/// @param discount its saving, its share of the coupon's discount and its goodwill, in minor units
/// @param writtenOff units that were removed from the order and do not go back into the stock
/// @param packSize the bottles in one unit; 0 for goods, and absent for single bottles and until
///   stock is reserved
/// @param goodwill the part of the discount that staff have refunded as an amount, in minor units
/// @param itemId the item of an offer from whose allotment it draws; absent for the order's
///   `saleId`
/// @param saving the part of the discount that comes from automatic discounts and mixed cases
@RecordBuilder
public record LineItem(
        ProductId productId,
        @Nullable LocalizedText title,
        long unitPrice,
        int quantity,
        @Nullable Long expectedPrice,
        long discount,
        int writtenOff,
        @Nullable Integer packSize,
        long goodwill,
        @Nullable SaleId itemId,
        long saving)
        implements LineItemBuilder.With {

    /// A line without name and price.
    public static LineItem ordered(
            ProductId productId, int quantity, @Nullable Long expectedPrice) {
        return new LineItem(productId, null, 0, quantity, expectedPrice, 0, 0, null, 0, null, 0);
    }

    /// A line that draws from an item of an offer.
    public static LineItem ofItem(SaleId itemId, ProductId productId, int quantity) {
        return new LineItem(productId, null, 0, quantity, null, 0, 0, null, 0, itemId, 0);
    }

    /// A line whose price does not depend on the list price.
    public static LineItem agreed(ProductId productId, int quantity, long unitPrice) {
        return new LineItem(
                productId, null, unitPrice, quantity, unitPrice, 0, 0, null, 0, null, 0);
    }

    /// Returns this line as one that draws from an item of an offer.
    public LineItem from(SaleId item) {
        return withItemId(item);
    }

    public Units units() {
        return new Units(quantity);
    }

    public Bottles bottles() {
        return units().toBottles(packSize);
    }

    /// Whether one unit costs more than the customer was shown.
    public boolean hasRisen() {
        return expectedPrice != null && unitPrice > expectedPrice;
    }

    /// Returns the line total before the discount, in minor units.
    public long amount() {
        return Math.multiplyExact(unitPrice, quantity);
    }

    /// Returns the line total after the discount, in minor units.
    public long price() {
        return amount() - discount;
    }

    /// Returns the line with its name and price. Call it only after the stock is reserved, because
    /// the name is unknown until then.
    public PricedLine priced() {
        return new PricedLine(
                productId, Objects.requireNonNull(title), unitPrice, quantity, packSize);
    }

    /// Returns the wine and its quantity, without a price.
    public OrderLine toOrderLine() {
        return new OrderLine(productId, quantity);
    }

    /// Returns the coupon's part of the discount, in minor units.
    public long couponShare() {
        return discount - goodwill - saving;
    }

    /// Returns this line with another number of units, at their full price.
    public LineItem withUnits(int units) {
        return with(units, 0, writtenOff, 0, 0);
    }

    /// Returns this line at the same price, with no part of it owed to a coupon.
    public LineItem withDiscountAsGoodwill() {
        return with(quantity, discount, writtenOff, discount - saving, saving);
    }

    /// @param units the units to write off; negative to restock written-off units
    public LineItem plusWrittenOff(int units) {
        return with(quantity, discount, writtenOff + units, goodwill, saving);
    }

    /// @param more the additional coupon discount in minor units; negative to reduce it
    public LineItem plusCouponShare(long more) {
        return with(quantity, discount + more, writtenOff, goodwill, saving);
    }

    public LineItem plusGoodwill(long more) {
        return with(quantity, discount + more, writtenOff, goodwill + more, saving);
    }

    public LineItem plusSaving(long more) {
        return with(quantity, discount + more, writtenOff, goodwill, saving + more);
    }

    private LineItem with(int units, long share, int lost, long granted, long saved) {
        return with().quantity(units)
                .discount(share)
                .writtenOff(lost)
                .goodwill(granted)
                .saving(saved)
                .build();
    }
}
