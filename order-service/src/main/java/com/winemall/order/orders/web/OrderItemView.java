package com.winemall.order.orders.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Titled;
import com.winemall.contracts.pricing.OrderItems.Item;
import com.winemall.contracts.pricing.PriceTerms.MixedCase;
import com.winemall.order.orders.core.order.Billing;
import com.winemall.order.orders.core.pricing.Bill;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An item as the customer chose it: a mixed case, or the singles of one wine.
///
/// @param productId the product ID; absent for a mixed case
/// @param caseId the mixed case ID; absent for singles
/// @param title the name of the wine or the case when stock was reserved
/// @param quantity the number of units or cases that were paid for, or are to be paid for
/// @param kept how many of them remain. A case counts only while it is complete
/// @param refunded how many of them were cancelled or refunded after the payment. A case counts
///   only if none of its bottles remain
/// @param unitPrice the list price of one unit or case, in minor units of the shop's currency
/// @param casePrice the price of one case after its saving, in minor units of the shop's currency;
///   present only if it is below `unitPrice`
/// @param amount the list price of all that remains, in minor units of the shop's currency
/// @param expectedPrice the unit price shown to the customer, in minor units of the shop's
///   currency; present only if it was lower than the actual price
/// @param packSize the number of bottles per unit; absent for single bottles and mixed cases
/// @param wines the wines of a mixed case; absent for singles
public record OrderItemView(
        @Nullable ProductId productId,
        @Nullable UUID caseId,
        @JsonIgnore @Nullable LocalizedText title,
        int quantity,
        int kept,
        int refunded,
        long unitPrice,
        @Nullable Long casePrice,
        long amount,
        @Nullable Long expectedPrice,
        @Nullable Integer packSize,
        @Nullable List<OrderItemWine> wines)
        implements Titled {

    static List<OrderItemView> allOf(Billing billing) {
        var items = billing.items();
        var bought = items.items().bought();
        var remaining = items.items().remaining(items.kept());
        var caseSavings = billing.basis().savingOfEachCase(billing.bill());
        List<OrderItemView> views = new ArrayList<>(bought.size());
        for (int i = 0; i < bought.size(); i++) {
            var mixed = bought.get(i).mixedCase();
            views.add(
                    mixed == null
                            ? ofSingles(bought.get(i), remaining.get(i), billing.bill())
                            : ofCase(
                                    mixed,
                                    bought.get(i),
                                    remaining.get(i),
                                    billing.bill(),
                                    caseSavings.getOrDefault(mixed.id(), 0L)));
        }
        return views;
    }

    private static OrderItemView ofSingles(Item bought, Item remaining, Bill bill) {
        var line = bill.lineOf(bought.units().keySet().iterator().next());
        int quantity = bought.unitsOf(line.productId());
        int kept = remaining.unitsOf(line.productId());
        return new OrderItemView(
                line.productId(),
                null,
                line.title(),
                quantity,
                kept,
                quantity - kept,
                line.unitPrice(),
                null,
                Math.multiplyExact(line.unitPrice(), kept),
                line.hasRisen() ? line.expectedPrice() : null,
                line.packSize(),
                null);
    }

    private static OrderItemView ofCase(
            MixedCase mixed, Item bought, Item remaining, Bill bill, long saving) {
        long listPrice = listPriceOf(bought, bill) / mixed.quantity();
        return new OrderItemView(
                null,
                mixed.id(),
                mixed.name(),
                mixed.quantity(),
                remaining.cases(),
                bought.minus(remaining).cases(),
                listPrice,
                saving > 0 ? listPrice - saving : null,
                listPriceOf(remaining, bill),
                null,
                null,
                bought.units().keySet().stream()
                        .map(wine -> OrderItemWine.of(wine, bought, remaining, bill))
                        .toList());
    }

    private static long listPriceOf(Item item, Bill bill) {
        return item.units().keySet().stream()
                .mapToLong(it -> Math.multiplyExact(bill.lineOf(it).unitPrice(), item.unitsOf(it)))
                .sum();
    }

    /// One wine of a mixed case in an order.
    ///
    /// @param productId the product ID
    /// @param title the wine's name when stock was reserved
    /// @param perCase the number of units in one case
    /// @param quantity the number of units in all cases of the item
    /// @param kept how many of them remain
    /// @param refunded how many of them were cancelled or refunded after the payment
    /// @param packSize the number of bottles per unit; absent for single bottles
    public record OrderItemWine(
            ProductId productId,
            @JsonIgnore @Nullable LocalizedText title,
            int perCase,
            int quantity,
            int kept,
            int refunded,
            @Nullable Integer packSize)
            implements Titled {

        private static OrderItemWine of(ProductId wine, Item bought, Item remaining, Bill bill) {
            var line = bill.lineOf(wine);
            int quantity = bought.unitsOf(wine);
            int kept = remaining.unitsOf(wine);
            return new OrderItemWine(
                    wine,
                    line.title(),
                    quantity / bought.cases(),
                    quantity,
                    kept,
                    quantity - kept,
                    line.packSize());
        }
    }
}
