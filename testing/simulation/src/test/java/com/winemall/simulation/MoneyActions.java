package com.winemall.simulation;

import static com.winemall.simulation.Action.in;
import static com.winemall.simulation.StaffActions.CODE;
import static com.winemall.simulation.StaffActions.STAFF;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome.Done;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.Choice;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.order.orders.core.rules.ReinstatementRules;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/// Payments at pick-up and by transfer in a [History], and the money that staff record for them.
final class MoneyActions {

    static final Duration TIME_TO_PAY = Duration.ofDays(3);

    private static final Predicate<Order> OFFLINE = order -> order.offlinePayment() != null;
    private static final Predicate<Order> OWING = order -> order.offline().moneyMissing() > 0;

    static final List<Action> ALL =
            List.of(
                    CustomerActions.withAccount(
                            "choose a payment method",
                            25,
                            in(OrderStatus.NOTPAYED),
                            MoneyActions::choose),
                    new Action("change the bank account", 1, MoneyActions::changeAccount),
                    new Action("pay at the counter", 20, OWING, MoneyActions::payAtPickup),
                    new Action(
                            "record the right amount",
                            25,
                            OWING,
                            context -> receive(context, context.order().offline().moneyMissing())),
                    new Action(
                            "record too little",
                            15,
                            OWING,
                            context ->
                                    receive(
                                            context,
                                            context.order().offline().moneyMissing()
                                                    - aDifference(context))),
                    new Action(
                            "record too much",
                            8,
                            OWING,
                            context ->
                                    receive(
                                            context,
                                            context.order().offline().moneyMissing()
                                                    + aDifference(context))),
                    new Action(
                            "record a second payment",
                            1,
                            OFFLINE.and(order -> order.status().isPaid()),
                            context -> receive(context, context.order().total())),
                    new Action(
                            "record a late payment",
                            2,
                            OFFLINE.and(order -> order.status().isEnded()),
                            context -> receive(context, context.order().total())),
                    new Action("withdraw an entry", 4, OFFLINE, MoneyActions::withdraw),
                    new Action(
                            "record money by mistake and correct it",
                            10,
                            OWING.and(in(OrderStatus.NOTPAYED)),
                            MoneyActions::mistakeAndCorrect),
                    new Action(
                            "reinstate an order",
                            10,
                            OFFLINE.and(in(OrderStatus.TIMEOUT).or(Order::wasRejected)),
                            MoneyActions::reinstate),
                    new Action(
                            "give a surplus back",
                            4,
                            order -> order.offline().surplus() > 0,
                            MoneyActions::returnMoney),
                    new Action("pay refunds by hand", 6, OFFLINE, MoneyActions::payRefunds));

    private MoneyActions() {}

    private static void choose(ActionContext context) {
        var method = context.oneOf(List.of(PaymentMethod.AT_PICKUP, PaymentMethod.TRANSFER));
        var place =
                method == PaymentMethod.AT_PICKUP && context.chance(70)
                        ? Place.STORE
                        : context.oneOf(List.of(Place.values()));
        var choice =
                new Choice(
                        method,
                        TIME_TO_PAY,
                        CODE,
                        context.chance(50) ? place.fulfilment : null,
                        null,
                        null,
                        null);
        if (context.change(it -> it.offlinePayment().choose(choice)).isEmpty()) {
            context.log(
                    "%s chooses to pay %s as %s, for %s.",
                    context.notes().customer, context.notes(), method, Place.of(context.order()));
        }
    }

    /// As `SaveSettingsHandler`.
    private static void changeAccount(ActionContext context) {
        var shop = context.shop();
        shop.bankAccount =
                new TransferAccount("Hana", Long.toString(context.dice().nextLong()), "Cellar Ltd");
        for (var notes : shop.notes()) {
            shop.run(
                    shop.orders.change(
                            notes.id, it -> it.paymentRequest().accountChanged(shop.bankAccount)));
        }
        context.log("The merchant changes the bank account.");
    }

    /// One of these is the cost of a delivery, and one the price of a bottle.
    private static long aDifference(ActionContext context) {
        return context.oneOf(List.of(1, 3_000, 30_000));
    }

    private static void payAtPickup(ActionContext context) {
        var entry =
                anEntry(
                        context,
                        MoneyEntry.Kind.RECEIVED,
                        context.order().offline().moneyMissing());
        if (context.shop().isOpen()
                && enter(context, entry, it -> it.offlinePayment().payAtPickup(CODE, entry))) {
            context.log(
                    "%s pays %,d for %s at the counter.",
                    context.notes().customer, entry.amount(), context.notes());
            StaffActions.handOver(context);
            context.invariants().paidAtPickup(context.notes());
        }
    }

    private static void receive(ActionContext context, long amount) {
        var entry = anEntry(context, MoneyEntry.Kind.RECEIVED, amount);
        boolean acceptsDifference = context.chance(80);
        if (enter(context, entry, it -> it.offlinePayment().record(entry, acceptsDifference))) {
            context.log("Staff record %,d for %s.", amount, context.notes());
        }
    }

    private static void returnMoney(ActionContext context) {
        long amount =
                context.order().offline().surplus() + context.oneOf(List.of(0, 0, -1_000, 1_000));
        var entry = anEntry(context, MoneyEntry.Kind.REPAID, amount);
        if (enter(context, entry, it -> it.offlinePayment().record(entry, true))) {
            context.log("Staff give %,d back for %s.", amount, context.notes());
            context.invariants().requireCash(context.notes());
        }
    }

    private static NewEntry anEntry(ActionContext context, MoneyEntry.Kind kind, long amount) {
        return new NewEntry(
                new UUID(9, context.dice().nextLong()), kind, MoneyEntry.Means.CASH, amount, STAFF);
    }

    /// Sends the request, now and then twice, and returns whether the money was recorded.
    private static boolean enter(
            ActionContext context, NewEntry entry, Function<LockedOrder, Object> request) {
        if (entry.amount() <= 0 || !(context.change(request) instanceof Done)) {
            return false;
        }
        if (context.chance(30)) {
            context.change(request);
        }
        context.notes()
                .entries
                .putIfAbsent(
                        entry.id(),
                        entry.kind() == MoneyEntry.Kind.RECEIVED
                                ? entry.amount()
                                : -entry.amount());
        return true;
    }

    private static void withdraw(ActionContext context) {
        var entries = context.notes().entries;
        if (entries.isEmpty()) {
            return;
        }
        var id = context.oneOf(List.copyOf(entries.keySet()));
        if (context.change(it -> it.offlinePayment().voidEntry(id, STAFF)) instanceof Done) {
            context.log(
                    "Staff withdraw the entry of %,d for %s as a slip.",
                    entries.put(id, 0L), context.notes());
        }
    }

    /// The payment of an order in a box changes the others, and is not undone in this way.
    private static void mistakeAndCorrect(ActionContext context) {
        var order = context.order();
        if (order.status() != OrderStatus.NOTPAYED || order.handover().boxId() != null) {
            return;
        }
        var before = MistakenTwins.standingOf(context.shop(), context.notes());
        var slip =
                anEntry(
                        context,
                        MoneyEntry.Kind.RECEIVED,
                        order.offline().moneyMissing() + context.oneOf(List.of(0, 3_000)));
        if (enter(context, slip, it -> it.offlinePayment().record(slip, true))) {
            context.log(
                    "Staff record %,d for %s by mistake, and withdraw it.",
                    slip.amount(), context.notes());
            context.invariants().check();
            context.change(it -> it.offlinePayment().voidEntry(slip.id(), STAFF));
            context.notes().entries.put(slip.id(), 0L);
            context.invariants()
                    .mistakeWasCorrected(
                            context.notes(),
                            before,
                            context.oneOf(List.of(MistakenTwins.Ending.values())));
        }
    }

    /// As `ReinstatementController`. The money is now and then too little, or is recorded already.
    private static void reinstate(ActionContext context) {
        var shop = context.shop();
        var lapsed = context.notes();
        if (shop.formerCustomers.contains(lapsed.customer)) {
            return;
        }
        long amount =
                context.order().total()
                        - context.order().offline().surplus()
                        + context.oneOf(List.of(0, 0, 0, -1, 3_000));
        var late = amount > 0 ? anEntry(context, MoneyEntry.Kind.RECEIVED, amount) : null;
        var by = new Order.Staff(StaffActions.STAFF_ID, STAFF);
        boolean isNew = context.order().corrections().reinstatedAs() == null;
        var outcome =
                context.change(it ->
                        it.reinstatement().place(late, by, TIME_TO_PAY, shop.stock.unclaimed()));
        if (outcome instanceof ReinstatementRules.Outcome.Placed(var placed) && isNew) {
            var successor = shop.notesOf(placed.id());
            successor.coupon = placed.checkout().promoCode() == null ? Coupon.NONE : lapsed.coupon;
            successor.hasDiscounts = lapsed.hasDiscounts;
            successor.entries.putAll(lapsed.entries);
            lapsed.entries.clear();
            if (late != null) {
                successor.entries.put(late.id(), amount);
            }
            context.log("Staff reinstate %s as %s, with %,d.", lapsed, successor, successor.cash());
        }
    }

    /// Staff try each refund of the order, including those that are paid already.
    private static void payRefunds(ActionContext context) {
        var notes = context.notes();
        for (var refund : context.shop().orders.refundsOf(notes.id)) {
            if (context.change(it -> it.refunds().settle(refund.id(), "In cash", STAFF))
                    .isPresent()) {
                context.log("Staff pay the refund of %,d for %s.", refund.amount(), notes);
                notes.refundedByHand += refund.amount();
                context.invariants().requireCash(notes);
            }
        }
    }
}
