package com.winemall.order.orders.core.order;

import com.winemall.contracts.Bottles;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillItems;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order's bill, the facts from which it is computed, and what happened to its units.
///
/// @param keptForBox what this cancelled order pays for the delivery of the rest of its box, in
///   minor units
/// @param refunded whether all money was refunded after the order had left the shop
/// @param unitsKept the units that each line keeps out of the stock, with those that it has written
///   off. This is null until product-service has settled a part of the order, and only falls
@RecordBuilder
public record Billing(
        Bill bill,
        BillingBasis basis,
        long keptForBox,
        boolean refunded,
        @Nullable List<Integer> unitsKept)
        implements BillingBuilder.With {

    public Billing {
        unitsKept = unitsKept == null ? null : List.copyOf(unitsKept);
    }

    static Billing unpriced(List<LineItem> lines) {
        return BillingBuilder.builder()
                .bill(new Bill(lines, 0, 0, 0))
                .basis(BillingBasis.NONE)
                .build();
    }

    /// Returns the items as the customer chose them.
    public BillItems items() {
        return BillItems.of(bill, basis);
    }

    /// Returns the units that were paid for, or nothing if none of them were refunded.
    public List<LineItem> linesBought() {
        return basis.hasRefundedUnits()
                ? bill.lines().stream()
                        .map(it -> it.withUnits(basis.lineOf(it.productId()).bought()))
                        .filter(it -> it.quantity() > 0)
                        .toList()
                : List.of();
    }

    /// Returns the bottles below which the customer can only cancel the whole order. Bottles that
    /// the shop has taken out go on counting towards the minimum of its offer.
    public int minimumBottlesRemaining(Placement.Terms terms) {
        var takenOut =
                Bottles.sum(
                        basis.lines(),
                        it -> bill.lineOf(it.productId()).withUnits(it.removedByShop()).bottles());
        return Math.clamp(
                (long) terms.minimumBottles() - takenOut.count(), 0, bill.bottles().count());
    }

    /// Returns the subtotal that decides about free delivery, in which the units that the shop has
    /// taken out still count.
    public long countedSubtotal() {
        return bill.subtotal()
                + basis.lines().stream()
                        .mapToLong(it ->
                                bill.lineOf(it.productId()).withUnits(it.removedByShop()).amount())
                        .sum();
    }

    /// Returns whether units were taken out of the order that are not for sale again.
    public boolean hasWrittenOff() {
        return bill.lines().stream().anyMatch(line -> line.writtenOff() > 0);
    }

    /// Returns [#unitsKept()] of one of its lines.
    public @Nullable Integer unitsKept(LineItem line) {
        return unitsKept == null
                ? null
                : unitsKept.get(bill.lines().indexOf(bill.lineOf(line.productId())));
    }
}
