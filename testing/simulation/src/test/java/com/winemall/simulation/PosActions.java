package com.winemall.simulation;

import static com.winemall.simulation.Action.in;

import com.winemall.order.orders.core.order.OrderStatus;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The bottles that come and go without an order in a [History].
final class PosActions {

    static final List<Action> ALL =
            List.of(
                    new Action(
                            "sell at the POS",
                            1,
                            context -> sell(context, aWine(context), context.between(1, 3))),
                    new Action(
                            "sell what orders have",
                            3,
                            in(OrderStatus.NOTPAYED, OrderStatus.PREPARING, OrderStatus.READY),
                            PosActions::sellWhatOrdersHave),
                    new Action(
                            "sell what sales have",
                            1,
                            context -> sellClaimed(context, Wine.MEURSAULT)),
                    new Action("count a wine", 1, PosActions::count),
                    new Action(
                            "void a mistyped sale", 1, context -> mistype(context, aWine(context))),
                    new Action(
                            "void a sale of what orders have",
                            1,
                            in(OrderStatus.NOTPAYED, OrderStatus.PREPARING, OrderStatus.READY),
                            context -> mistype(context, aWineOfTheOrder(context))),
                    racing("count right after", "hand over", PosActions::countRight),
                    racing("count right after", "ship", PosActions::countRight),
                    racing("count right after", "withdraw a shipment", PosActions::countRight),
                    racing("count right after", "refund bottles", PosActions::countRight),
                    racing("count right after", "book a return", PosActions::countRight),
                    racing("sell right after", "hand over", PosActions::sellWhatOrdersHave),
                    racing("sell right after", "ship", PosActions::sellWhatOrdersHave),
                    new Action("receive bottles", 6, PosActions::receive));

    private PosActions() {}

    private static Wine aWine(ActionContext context) {
        return context.oneOf(List.of(Wine.values()));
    }

    private static Wine aWineOfTheOrder(ActionContext context) {
        return context.oneOf(context.notes().ordered.wines());
    }

    /// Follows an action of staff with one at the POS, before product-service has received the
    /// first.
    private static Action racing(String name, String ofStaff, Consumer<ActionContext> atPos) {
        var first =
                StaffActions.ALL.stream()
                        .filter(it -> it.name().equals(ofStaff))
                        .findAny()
                        .orElseThrow();
        return new Action(
                name + ": " + ofStaff,
                2,
                first.suits(),
                context ->
                        context.shop()
                                .run(
                                        context.shop()
                                                .stock
                                                .lagDuring(() -> {
                                                    int sentences = context.story().size();
                                                    first.play().accept(context);
                                                    if (context.story().size() > sentences) {
                                                        context.log(
                                                                "The stock does not reflect that yet.");
                                                        atPos.accept(context);
                                                    }
                                                })));
    }

    private static void countRight(ActionContext context) {
        for (var wine : context.notes().ordered.wines()) {
            int counted = context.shop().inStore().count(wine);
            context.log("Staff count %d × %s, which is right.", counted, wine);
            context.invariants().wasCountedRight(wine, counted);
        }
    }

    /// The store keeps its bottles, so the invariants demand the stock that there was before the
    /// mistake.
    private static void mistype(ActionContext context, Wine wine) {
        var shop = context.shop();
        int meant = context.chance(50) ? shop.available(wine) : shop.inStore().count(wine);
        int units = meant + context.between(1, 4);
        context.log("The till reports %d × %s by mistake, and voids the sale.", units, wine);
        report(shop, shop.stock.sellAtPos(wine.id(), units));
        report(shop, shop.stock.returnAtPos(wine.id(), units));
    }

    private static void sellWhatOrdersHave(ActionContext context) {
        sellClaimed(context, aWineOfTheOrder(context));
    }

    private static void sellClaimed(ActionContext context, Wine wine) {
        sell(context, wine, context.shop().available(wine) + context.between(0, 4));
    }

    private static void sell(ActionContext context, Wine wine, int requested) {
        var shop = context.shop();
        int inStore = shop.inStore().count(wine);
        int units = Math.min(requested, inStore);
        if (units > 0) {
            context.log("The till sells %d of %d × %s.", units, inStore, wine);
            var unpaid = shop.unpaidWith(wine);
            int claimed = units - shop.available(wine);
            shop.supply = shop.supply.with(wine, -units);
            report(shop, shop.stock.sellAtPos(wine.id(), units));
            context.invariants().posTook(wine, claimed, unpaid);
        }
    }

    /// Staff count all that is in the store, including the bottles of paid orders.
    private static void count(ActionContext context) {
        var shop = context.shop();
        var wine = aWine(context);
        int expected = shop.inStore().count(wine);
        int counted = Math.max(0, expected + context.between(-2, 1));
        context.log("Staff count %d × %s, where there should be %d.", counted, wine, expected);
        shop.supply = shop.supply.with(wine, counted - expected);
        report(shop, shop.stock.correct(wine.id(), counted - shop.inBooks(wine)));
    }

    /// An allocation lowers the share of an order that has lost its bottles at its polling job's
    /// next turn. [SaleWorld] has the customers who order again before that.
    private static void report(SimulatedShop shop, SimulatedService.Following change) {
        shop.run(change);
        shop.advanceTo(shop.now().plusSeconds(10));
    }

    private static void receive(ActionContext context) {
        var shop = context.shop();
        var scarce = Stream.of(Wine.values()).filter(it -> shop.available(it) < 10).toList();
        if (!scarce.isEmpty()) {
            var wine = context.oneOf(scarce);
            int units = context.oneOf(List.of(1, 100, 100));
            context.log("The cellar receives %d × %s.", units, wine);
            shop.supply = shop.supply.with(wine, units);
            shop.run(shop.stock.receive(wine.id(), units));
        }
    }
}
