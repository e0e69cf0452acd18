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

    private static final PriceTerms.MixedCase PAIR =
            new PriceTerms.MixedCase(
                    new UUID(4, 1),
                    LocalizedText.of("Pair"),
                    49_999,
                    1,
                    List.of(
                            new PriceTerms.Part(Wine.RIESLING.id(), 1),
                            new PriceTerms.Part(Wine.RIOJA.id(), 1)));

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
        var singles = counted.minus(pair);
        boolean isRed = wine == Wine.RIOJA || wine == Wine.BAROLO;
        int reds = singles.count(Wine.RIOJA) + singles.count(Wine.BAROLO);
        int bottles =
                singles.wines().stream().mapToInt(it -> singles.count(it) * it.bottles()).sum();
        int percent = isRed && reds >= 3 ? 15 : bottles >= 6 ? 7 : 0;
        double saving = (double) (wine.price * percent / 100) * singles.count(wine);
        if (pair.count(wine) > 0) {
            saving += (double) (pair.listPrice() - PAIR.price()) * wine.price / pair.listPrice();
        }
        return saving / counted.count(wine);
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
        var terms = new PriceTerms(List.of(), RULES, hasPair ? List.of(PAIR) : List.of());
        return new StockReply.StockReserved(
                it.commandId(), it.orderId(), it.lines(), it.fromBackorder(), terms);
    }
}
