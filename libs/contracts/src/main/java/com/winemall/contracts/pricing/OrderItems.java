package com.winemall.contracts.pricing;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms.MixedCase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The items of an order as its customer chose them: each mixed case, and then the singles of each
/// wine. Pages, emails, packing slips, exports and invoices all list these items.
///
/// Stock and billing know only the units of each wine. This class decides which item has them, and
/// it does so as the pricing does. A customer who returns a wine that is both in a case and single
/// therefore returns the singles first.
///
/// @param bought the items with all units that were paid for, or of an unpaid order, are to be paid
public record OrderItems(List<Item> bought) {

    public OrderItems {
        bought = List.copyOf(bought);
    }

    /// @param units the units bought of each wine, in the sequence of the order's lines
    public static OrderItems of(PriceTerms terms, Map<ProductId, Integer> units) {
        List<Item> items = new ArrayList<>();
        var singles = new LinkedHashMap<>(units);
        for (var mixed : terms.completeCasesIn(units)) {
            Map<ProductId, Integer> packed = new LinkedHashMap<>();
            mixed.parts().forEach(it -> packed.put(it.productId(), mixed.unitsOf(it.productId())));
            packed.forEach((wine, count) -> singles.merge(wine, -count, Integer::sum));
            items.add(new Item(mixed, packed));
        }
        singles.forEach((wine, count) -> {
            if (count > 0) {
                items.add(new Item(null, Map.of(wine, count)));
            }
        });
        return new OrderItems(items);
    }

    /// Returns what remains of each of [#bought], at the same index.
    ///
    /// The kept units first fill complete cases, then the singles, and then the opened cases.
    public List<Item> remaining(Map<ProductId, Integer> kept) {
        var left = new HashMap<>(kept);
        var items = new ArrayList<>(bought);
        for (int i = 0; i < items.size(); i++) {
            var item = bought.get(i);
            items.set(i, item.mixedCase() == null ? item.take(left) : item.takeCases(left));
        }
        for (int i = 0; i < items.size(); i++) {
            items.set(i, items.get(i).plus(bought.get(i).minus(items.get(i)).take(left)));
        }
        return List.copyOf(items);
    }

    /// Returns what each of [#bought] loses, at the same index, if the kept units fall from
    /// `before` to `after`.
    public List<Item> removed(Map<ProductId, Integer> before, Map<ProductId, Integer> after) {
        var left = new HashMap<>(before);
        after.forEach((wine, count) -> left.merge(wine, -count, Integer::sum));
        var earlier = remaining(before);
        var later = remaining(after);
        return IntStream.range(0, bought.size())
                .mapToObj(i -> earlier.get(i).minus(later.get(i)).take(left))
                .toList();
    }

    /// Returns the lines that list these items in a message.
    ///
    /// @param wines the title and the price of each wine
    public static List<PricedLine> linesOf(
            List<Item> items, Function<ProductId, PricedLine> wines) {
        return items.stream().flatMap(it -> it.lines(wines).stream()).toList();
    }

    /// A mixed case or the singles of one wine, or a part of either.
    ///
    /// @param mixedCase null for singles
    /// @param units the units of each of its wines, which may be 0
    public record Item(@Nullable MixedCase mixedCase, Map<ProductId, Integer> units) {

        public int unitsOf(ProductId wine) {
            return units.getOrDefault(wine, 0);
        }

        /// Returns the number of complete cases, which is 0 for singles.
        public int cases() {
            return mixedCase == null ? 0 : mixedCase.limitedTo(units).quantity();
        }

        public Item minus(Item other) {
            return map(wine -> unitsOf(wine) - other.unitsOf(wine));
        }

        public Item only(ProductId wine) {
            return new Item(mixedCase, Map.of(wine, unitsOf(wine)));
        }

        /// Returns the part of this item that forms complete cases.
        public Item completeCases() {
            return takeCases(new HashMap<>(units));
        }

        /// Returns one line for the complete cases, and one for each wine that has further units.
        public List<PricedLine> lines(Function<ProductId, PricedLine> wines) {
            var complete = completeCases();
            List<PricedLine> lines = new ArrayList<>();
            if (mixedCase != null && cases() > 0) {
                lines.add(complete.caseLine(mixedCase, wines));
            }
            var caseName = mixedCase == null ? null : mixedCase.name();
            minus(complete).wineLines(wines).forEach(it -> lines.add(it.withCaseName(caseName)));
            return lines;
        }

        private List<PricedLine> wineLines(Function<ProductId, PricedLine> wines) {
            return units.keySet().stream()
                    .filter(wine -> unitsOf(wine) > 0)
                    .map(wine -> wines.apply(wine).withQuantity(unitsOf(wine)))
                    .toList();
        }

        private PricedLine caseLine(MixedCase mixed, Function<ProductId, PricedLine> wines) {
            var contents = wineLines(wines);
            return new PricedLine(
                    new ProductId(mixed.id()),
                    mixed.name(),
                    contents.stream().mapToLong(PricedLine::amount).sum() / cases(),
                    cases(),
                    contents.stream().mapToInt(it -> it.bottles().count()).sum() / cases(),
                    contents.stream()
                            .map(it ->
                                    new PricedLine.CaseWine(
                                            it.productId(), it.title(), it.quantity()))
                            .toList(),
                    null);
        }

        private Item plus(Item other) {
            return map(wine -> unitsOf(wine) + other.unitsOf(wine));
        }

        /// Moves as many of its units as there are out of `left`.
        private Item take(Map<ProductId, Integer> left) {
            var taken =
                    map(wine -> Math.max(0, Math.min(unitsOf(wine), left.getOrDefault(wine, 0))));
            taken.units.forEach((wine, count) -> left.merge(wine, -count, Integer::sum));
            return taken;
        }

        /// Like [#take], but takes only complete cases.
        private Item takeCases(Map<ProductId, Integer> left) {
            var complete = mixedCase == null ? null : mixedCase.limitedTo(left);
            return map(wine -> complete == null ? 0 : complete.unitsOf(wine)).take(left);
        }

        private Item map(Function<ProductId, Integer> unitsOfWine) {
            Map<ProductId, Integer> mapped = new LinkedHashMap<>();
            units.keySet().forEach(wine -> mapped.put(wine, unitsOfWine.apply(wine)));
            return new Item(mixedCase, mapped);
        }
    }
}
