package com.winemall.simulation;

import static com.winemall.simulation.StaffActions.CODE;
import static com.winemall.simulation.StaffActions.STAFF;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.Choice;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Like [TwinHistory], plays an order of a [History] again in shops of its own. In one of the two,
/// staff record its money by mistake and withdraw the entry. Then both orders come to the same end.
record MistakenTwins(OrderNotes original, Place place, Ending ending) {

    /// @return the stock, the money and the report at the end
    List<?> play(boolean withMistake) {
        var shop = new SimulatedShop();
        var copy = shop.orderLike(original, place);
        var choice =
                new Choice(
                        PaymentMethod.TRANSFER,
                        MoneyActions.TIME_TO_PAY,
                        CODE,
                        null,
                        null,
                        null,
                        null);
        shop.change(copy.id, it -> it.offlinePayment().choose(choice));
        Consumer<UUID> transfer =
                id ->
                        shop.change(
                                copy.id,
                                it ->
                                        it.offlinePayment()
                                                .record(
                                                        new NewEntry(
                                                                id,
                                                                MoneyEntry.Kind.RECEIVED,
                                                                MoneyEntry.Means.TRANSFER,
                                                                it.order().total(),
                                                                STAFF),
                                                        false));
        if (withMistake) {
            var slip = new UUID(9, 1);
            transfer.accept(slip);
            shop.change(
                    copy.id,
                    it -> place == Place.STORE ? it.pickup().ready(null, CODE) : it.box().pack());
            shop.change(copy.id, it -> it.offlinePayment().voidEntry(slip, STAFF));
        }
        switch (ending) {
            case CARD -> shop.run(shop.orders.pay(copy.id, SimulatedProvider.Card.OK));
            case TRANSFER -> transfer.accept(new UUID(9, 2));
            case CANCELLATION ->
                    shop.change(
                            copy.id,
                            it ->
                                    it.cancel(
                                            new Order.Cancellation(
                                                    CancelReason.CUSTOMER_REQUEST, null)));
            case LAPSE -> {
                // A transfer also has a weekend and a day for staff.
                shop.advanceTo(shop.now().plus(MoneyActions.TIME_TO_PAY).plus(Duration.ofDays(5)));
                shop.runJobs();
            }
        }
        return List.of(
                standingOf(shop, copy),
                Stream.of(Wine.values()).map(it -> shop.stock.onHand(it.id())).toList(),
                shop.coupons.isUsedBy(copy.id));
    }

    /// Returns what a mistake must not change even before the order has ended. The bottles on hand
    /// are not part of it, because those of a reopened order stay committed.
    static List<?> standingOf(SimulatedShop shop, OrderNotes notes) {
        var order = shop.orders.get(notes.id);
        return List.of(
                order.status(),
                Stream.of(Wine.values()).map(shop::available).toList(),
                List.of(
                        shop.paid(notes),
                        order.offline().moneyMissing(),
                        order.offline().surplus()),
                shop.orders.refundsOf(notes.id),
                shop.reportOf(notes));
    }

    enum Ending {
        CARD,
        TRANSFER,
        CANCELLATION,
        LAPSE
    }
}
