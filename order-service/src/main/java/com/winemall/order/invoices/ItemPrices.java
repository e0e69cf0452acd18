package com.winemall.order.invoices;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.OrderItems.Item;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// What the units of a wine cost after their savings, in each complete mixed case and as singles.
final class ItemPrices {

    private static final Price NONE = new Price(0, 0);

    private final Map<ProductId, Price> singles = new HashMap<>();
    private final Map<UUID, Map<ProductId, Price>> cases = new HashMap<>();

    ItemPrices(PriceTerms terms, List<PricedLine> lines) {
        var savings = terms.savingsByWine(lines);
        var savingsByCase = terms.savingsByCase(lines);
        for (var line : lines) {
            var wine = line.productId();
            var rest = new Price(line.quantity(), line.amount() - savings.getOrDefault(wine, 0L));
            for (var entry : savingsByCase.entrySet()) {
                int units = entry.getKey().unitsOf(wine);
                long saving = PriceTerms.sumByWine(entry.getValue()).getOrDefault(wine, 0L);
                var inCase = new Price(units, line.withQuantity(units).amount() - saving);
                cases.computeIfAbsent(entry.getKey().id(), _ -> new HashMap<>()).put(wine, inCase);
                rest = new Price(rest.units() - units, rest.amount() - inCase.amount());
            }
            singles.put(wine, rest);
        }
    }

    /// Returns the price of a wine's units in an item, in minor units. Those of a case that is not
    /// complete in the order are singles.
    long of(Item item, ProductId wine) {
        var mixed = item.mixedCase();
        var prices = mixed == null ? singles : cases.getOrDefault(mixed.id(), singles);
        return prices.getOrDefault(wine, NONE).of(item.unitsOf(wine));
    }

    private record Price(int units, long amount) {

        long of(int count) {
            return units == 0 ? 0 : Math.multiplyExact(amount, count) / units;
        }
    }
}
