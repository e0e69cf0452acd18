package com.winemall.simulation;

import static com.winemall.simulation.Action.in;

import com.winemall.order.orders.core.order.OrderStatus;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The bottles that come and go without an order in a [History].
final class TillActions {

    static final List<Action> ALL =
            List.of(
                    new Action(
                            "sell at the POS",
                            1,
                            turn -> sell(turn, aWine(turn), turn.between(1, 3))),
                    new Action(
                            "sell what orders have",
                            3,
                            in(OrderStatus.NOTPAYED, OrderStatus.PREPARING, OrderStatus.READY),
                            TillActions::sellWhatOrdersHave),
                    new Action(
                            "sell what sales have", 1, turn -> sellClaimed(turn, Wine.MEURSAULT)),
                    new Action("count a wine", 1, TillActions::count),
                    new Action("void a mistyped sale", 1, turn -> mistype(turn, aWine(turn))),
                    new Action(
                            "void a sale of what orders have",
                            1,
                            in(OrderStatus.NOTPAYED, OrderStatus.PREPARING, OrderStatus.READY),
                            turn -> mistype(turn, aWineOfTheOrder(turn))),
                    racing("count right after", "hand over", TillActions::countRight),
                    racing("count right after", "ship", TillActions::countRight),
                    racing("count right after", "withdraw a shipment", TillActions::countRight),
                    racing("count right after", "refund bottles", TillActions::countRight),
                    racing("count right after", "book a return", TillActions::countRight),
                    racing("sell right after", "hand over", TillActions::sellWhatOrdersHave),
                    racing("sell right after", "ship", TillActions::sellWhatOrdersHave),
                    new Action("receive bottles", 6, TillActions::receive));

    private TillActions() {}

    private static Wine aWine(Turn turn) {
        return turn.oneOf(List.of(Wine.values()));
    }

    private static Wine aWineOfTheOrder(Turn turn) {
        return turn.oneOf(turn.notes().ordered.wines());
    }

    /// Follows an action of staff with one at the POS, before product-service has received the
    /// first.
    private static Action racing(String name, String ofStaff, Consumer<Turn> atTill) {
        var first =
                StaffActions.ALL.stream()
                        .filter(it -> it.name().equals(ofStaff))
                        .findAny()
                        .orElseThrow();
        return new Action(
                name + ": " + ofStaff,
                1,
                first.suits(),
                turn ->
                        turn.shop()
                                .run(
                                        turn.shop()
                                                .stock
                                                .lagDuring(() -> {
                                                    int sentences = turn.story().size();
                                                    first.play().accept(turn);
                                                    if (turn.story().size() > sentences) {
                                                        turn.tell(
                                                                "The stock has not heard of that yet.");
                                                        atTill.accept(turn);
                                                    }
                                                })));
    }

    private static void countRight(Turn turn) {
        for (var wine : turn.notes().ordered.wines()) {
            int counted = turn.shop().inStore().count(wine);
            turn.tell("Staff count %d × %s, which is right.", counted, wine);
            turn.laws().wasCountedRight(wine, counted);
        }
    }

    /// The store keeps its bottles, so the invariants demand the stock that there was before the mistake.
    private static void mistype(Turn turn, Wine wine) {
        var shop = turn.shop();
        int meant = turn.chance(50) ? shop.available(wine) : shop.inStore().count(wine);
        int units = meant + turn.between(1, 4);
        turn.tell("The till reports %d × %s by mistake, and voids the sale.", units, wine);
        report(shop, shop.stock.sellAtPos(wine.id(), units));
        report(shop, shop.stock.returnAtPos(wine.id(), units));
    }

    private static void sellWhatOrdersHave(Turn turn) {
        sellClaimed(turn, aWineOfTheOrder(turn));
    }

    private static void sellClaimed(Turn turn, Wine wine) {
        sell(turn, wine, turn.shop().available(wine) + turn.between(0, 4));
    }

    private static void sell(Turn turn, Wine wine, int wanted) {
        var shop = turn.shop();
        int inStore = shop.inStore().count(wine);
        int units = Math.min(wanted, inStore);
        if (units > 0) {
            turn.tell("The till sells %d of %d × %s.", units, inStore, wine);
            var unpaid = shop.unpaidWith(wine);
            int claimed = units - shop.available(wine);
            shop.supply = shop.supply.with(wine, -units);
            report(shop, shop.stock.sellAtPos(wine.id(), units));
            turn.laws().tillTook(wine, claimed, unpaid);
        }
    }

    /// Staff count all that is in the store, including the bottles of paid orders.
    private static void count(Turn turn) {
        var shop = turn.shop();
        var wine = aWine(turn);
        int expected = shop.inStore().count(wine);
        int counted = Math.max(0, expected + turn.between(-2, 1));
        turn.tell("Staff count %d × %s, where there should be %d.", counted, wine, expected);
        shop.supply = shop.supply.with(wine, counted - expected);
        report(shop, shop.stock.correct(wine.id(), counted - shop.inBooks(wine)));
    }

    /// An allocation lowers the share of an order that has lost its bottles at its polling job's
    /// next turn. [SaleWorld] has the customers who order again before that.
    private static void report(SimulatedShop shop, SimulatedService.Following change) {
        shop.run(change);
        shop.goTo(shop.now().plusSeconds(10));
    }

    private static void receive(Turn turn) {
        var shop = turn.shop();
        var scarce = Stream.of(Wine.values()).filter(it -> shop.available(it) < 10).toList();
        if (!scarce.isEmpty()) {
            var wine = turn.oneOf(scarce);
            int units = turn.oneOf(List.of(1, 100, 100));
            turn.tell("The cellar receives %d × %s.", units, wine);
            shop.supply = shop.supply.with(wine, units);
            shop.run(shop.stock.receive(wine.id(), units));
        }
    }
}
