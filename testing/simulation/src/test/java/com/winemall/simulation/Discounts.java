package com.winemall.simulation;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.reply.StockReply;
import java.util.List;
import java.util.UUID;

/// The automatic discounts and the mixed case of the [SimulatedShop], as terms and by the
/// merchant's own arithmetic.
final class Discounts {

    private static final List<PriceTerms.Rule> RULES =
            List.of(
                    new PriceTerms.Rule(LocalizedText.of("Any six"), 7, 6, WineSelection.ALL),
                    new PriceTerms.Rule(
                            LocalizedText.of("Three reds"),
                            15,
                            3,
                            new WineSelection(
                                    List.of(), List.of(Wine.RIOJA.id(), Wine.BAROLO.id()))));

    /// Its price is better than either discount alone, and worse than both together.
    private static final PriceTerms.MixedCase PAIR =
            new PriceTerms.MixedCase(
                    new UUID(4, 1),
                    LocalizedText.of("Pair"),
                    57_999,
                    1,
                    List.of(
                            new PriceTerms.Part(Wine.RIESLING.id(), 1),
                            new PriceTerms.Part(Wine.RIOJA.id(), 1)));

    static final PriceTerms TERMS = new PriceTerms(List.of(), RULES, List.of(PAIR));

    private Discounts() {}

    /// Only orders with Rioja get them, so that the others test a shop without any.
    static boolean applyTo(Bottles ordered) {
        return ordered.count(Wine.RIOJA) > 0;
    }

    /// Returns what one unit of a wine saves on average.
    ///
    /// @param counted the units that count towards the minimums
    static double perUnit(Wine wine, Bottles counted) {
        if (counted.count(wine) == 0) {
            return 0;
        }
        var pair =
                counted.count(Wine.RIESLING) > 0 && counted.count(Wine.RIOJA) > 0
                        ? Bottles.of(Wine.RIESLING, 1).with(Wine.RIOJA, 1)
                        : Bottles.NONE;
        long ofCasePrice = pair.wines().isEmpty() ? 0 : pair.listPrice() - PAIR.price();
        long asSingles = pair.wines().stream().mapToLong(it -> discountOn(it, counted)).sum();
        if (pair.count(wine) == 0 || asSingles > ofCasePrice) {
            return discountOn(wine, counted);
        }
        double saving =
                (double) ofCasePrice * wine.price / pair.listPrice()
                        + discountOn(wine, counted) * (counted.count(wine) - 1);
        return saving / counted.count(wine);
    }

    /// Returns the automatic discount on one unit.
    private static long discountOn(Wine wine, Bottles counted) {
        boolean isRed = wine == Wine.RIOJA || wine == Wine.BAROLO;
        int reds = counted.count(Wine.RIOJA) + counted.count(Wine.BAROLO);
        int bottles =
                counted.wines().stream().mapToInt(it -> counted.count(it) * it.bottles()).sum();
        int percent = isRed && reds >= 3 ? 15 : bottles >= 6 ? 7 : 0;
        return wine.price * percent / 100;
    }

    /// Adds the terms to a reservation from the catalogue, as product-service does.
    static Message attach(StockCommand command, Message reply) {
        if (!(command instanceof StockCommand.ReserveStock reserve)
                || reserve.priceRequest() == null
                || !(reply instanceof StockReply.StockReserved it)) {
            return reply;
        }
        var wines = it.lines().stream().map(PricedLine::productId).toList();
        boolean hasPair = PAIR.parts().stream().allMatch(part -> wines.contains(part.productId()));
        var terms = hasPair ? TERMS : TERMS.withCases(List.of());
        return new StockReply.StockReserved(
                it.commandId(), it.orderId(), it.lines(), it.fromBackorder(), terms);
    }
}
