package com.winemall.simulation;

import static com.winemall.simulation.Action.in;
import static com.winemall.simulation.StaffActions.CODE;
import static com.winemall.simulation.StaffActions.STAFF;

import com.winemall.contracts.PaymentMethod;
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
                            turn -> receive(turn, turn.order().offline().moneyMissing())),
                    new Action(
                            "record too little",
                            15,
                            OWING,
                            turn ->
                                    receive(
                                            turn,
                                            turn.order().offline().moneyMissing()
                                                    - aDifference(turn))),
                    new Action(
                            "record too much",
                            8,
                            OWING,
                            turn ->
                                    receive(
                                            turn,
                                            turn.order().offline().moneyMissing()
                                                    + aDifference(turn))),
                    new Action(
                            "record a second payment",
                            1,
                            OFFLINE.and(order -> order.status().isPaid()),
                            turn -> receive(turn, turn.order().total())),
                    new Action(
                            "record a late payment",
                            2,
                            OFFLINE.and(order -> order.status().isEnded()),
                            turn -> receive(turn, turn.order().total())),
                    new Action("withdraw an entry", 4, OFFLINE, MoneyActions::withdraw),
                    new Action(
                            "record money by mistake and correct it",
                            10,
                            OWING.and(in(OrderStatus.NOTPAYED)),
                            MoneyActions::mistakeAndCorrect),
                    new Action(
                            "reinstate an order",
                            10,
                            OFFLINE.and(in(OrderStatus.TIMEOUT).or(Order::wasRefused)),
                            MoneyActions::reinstate),
                    new Action(
                            "give a surplus back",
                            4,
                            order -> order.offline().surplus() > 0,
                            MoneyActions::giveBack),
                    new Action("pay refunds by hand", 6, OFFLINE, MoneyActions::payRefunds));

    private MoneyActions() {}

    private static void choose(Turn turn) {
        var method = turn.oneOf(List.of(PaymentMethod.AT_PICKUP, PaymentMethod.TRANSFER));
        var place =
                method == PaymentMethod.AT_PICKUP && turn.chance(70)
                        ? Place.STORE
                        : turn.oneOf(List.of(Place.values()));
        var choice =
                new Choice(
                        method,
                        TIME_TO_PAY,
                        CODE,
                        turn.chance(50) ? place.fulfilment : null,
                        null,
                        null,
                        null);
        if (turn.change(it -> it.offlinePayment().choose(choice)).isEmpty()) {
            turn.tell(
                    "%s chooses to pay %s as %s, for %s.",
                    turn.notes().customer, turn.notes(), method, Place.of(turn.order()));
        }
    }

    /// As `SaveSettingsHandler`.
    private static void changeAccount(Turn turn) {
        var shop = turn.shop();
        shop.bankAccount =
                new TransferAccount("Hana", Long.toString(turn.dice().nextLong()), "Cellar Ltd");
        for (var notes : shop.notes()) {
            shop.run(
                    shop.orders.change(
                            notes.id, it -> it.paymentRequest().accountChanged(shop.bankAccount)));
        }
        turn.tell("The merchant changes the bank account.");
    }

    /// One of these is the cost of a delivery, and one the price of a bottle.
    private static long aDifference(Turn turn) {
        return turn.oneOf(List.of(1, 3_000, 30_000));
    }

    private static void payAtPickup(Turn turn) {
        var entry = anEntry(turn, MoneyEntry.Kind.RECEIVED, turn.order().offline().moneyMissing());
        if (turn.shop().isOpen()
                && enter(turn, entry, it -> it.offlinePayment().payAtPickup(CODE, entry))) {
            turn.tell(
                    "%s pays %,d for %s at the counter.",
                    turn.notes().customer, entry.amount(), turn.notes());
            StaffActions.handOver(turn);
            turn.laws().paidAtPickup(turn.notes());
        }
    }

    private static void receive(Turn turn, long amount) {
        var entry = anEntry(turn, MoneyEntry.Kind.RECEIVED, amount);
        boolean acceptsDifference = turn.chance(80);
        if (enter(turn, entry, it -> it.offlinePayment().record(entry, acceptsDifference))) {
            turn.tell("Staff record %,d for %s.", amount, turn.notes());
        }
    }

    private static void giveBack(Turn turn) {
        long amount = turn.order().offline().surplus() + turn.oneOf(List.of(0, 0, -1_000, 1_000));
        var entry = anEntry(turn, MoneyEntry.Kind.GIVEN_BACK, amount);
        if (enter(turn, entry, it -> it.offlinePayment().record(entry, true))) {
            turn.tell("Staff give %,d back for %s.", amount, turn.notes());
            turn.laws().requireCash(turn.notes());
        }
    }

    private static NewEntry anEntry(Turn turn, MoneyEntry.Kind kind, long amount) {
        return new NewEntry(
                new UUID(9, turn.dice().nextLong()), kind, MoneyEntry.Means.CASH, amount, STAFF);
    }

    /// Sends the request, now and then twice, and returns whether the money was recorded.
    private static boolean enter(Turn turn, NewEntry entry, Function<LockedOrder, Object> request) {
        if (entry.amount() <= 0 || !(turn.change(request) instanceof Done)) {
            return false;
        }
        if (turn.chance(30)) {
            turn.change(request);
        }
        turn.notes()
                .entries
                .putIfAbsent(
                        entry.id(),
                        entry.kind() == MoneyEntry.Kind.RECEIVED
                                ? entry.amount()
                                : -entry.amount());
        return true;
    }

    private static void withdraw(Turn turn) {
        var entries = turn.notes().entries;
        if (entries.isEmpty()) {
            return;
        }
        var id = turn.oneOf(List.copyOf(entries.keySet()));
        if (turn.change(it -> it.offlinePayment().withdraw(id, STAFF)) instanceof Done) {
            turn.tell(
                    "Staff withdraw the entry of %,d for %s as a slip.",
                    entries.put(id, 0L), turn.notes());
        }
    }

    /// The payment of an order in a box changes the others, and is not undone in this way.
    private static void mistakeAndCorrect(Turn turn) {
        var order = turn.order();
        if (order.status() != OrderStatus.NOTPAYED || order.handover().boxId() != null) {
            return;
        }
        var before = MistakenTwins.standingOf(turn.shop(), turn.notes());
        var slip =
                anEntry(
                        turn,
                        MoneyEntry.Kind.RECEIVED,
                        order.offline().moneyMissing() + turn.oneOf(List.of(0, 3_000)));
        if (enter(turn, slip, it -> it.offlinePayment().record(slip, true))) {
            turn.tell(
                    "Staff record %,d for %s by mistake, and withdraw it.",
                    slip.amount(), turn.notes());
            turn.laws().check();
            turn.change(it -> it.offlinePayment().withdraw(slip.id(), STAFF));
            turn.notes().entries.put(slip.id(), 0L);
            turn.laws()
                    .mistakeWasCorrected(
                            turn.notes(),
                            before,
                            turn.oneOf(List.of(MistakenTwins.Ending.values())));
        }
    }

    /// As `ReinstatementController`. The money is now and then too little, or is recorded already.
    private static void reinstate(Turn turn) {
        var shop = turn.shop();
        var lapsed = turn.notes();
        if (shop.formerCustomers.contains(lapsed.customer)) {
            return;
        }
        long amount =
                turn.order().total()
                        - turn.order().offline().surplus()
                        + turn.oneOf(List.of(0, 0, 0, -1, 3_000));
        var late = amount > 0 ? anEntry(turn, MoneyEntry.Kind.RECEIVED, amount) : null;
        var by = new Order.Staff(StaffActions.STAFF_ID, STAFF);
        boolean isNew = turn.order().offline().reinstatedAs() == null;
        var outcome =
                turn.change(it ->
                        it.reinstatement().place(late, by, TIME_TO_PAY, shop.stock.unclaimed()));
        if (outcome instanceof ReinstatementRules.Outcome.Placed(var placed) && isNew) {
            var successor = shop.notesOf(placed.id());
            successor.coupon = placed.checkout().promoCode() == null ? Coupon.NONE : lapsed.coupon;
            successor.entries.putAll(lapsed.entries);
            lapsed.entries.clear();
            if (late != null) {
                successor.entries.put(late.id(), amount);
            }
            turn.tell("Staff reinstate %s as %s, with %,d.", lapsed, successor, successor.cash());
        }
    }

    /// Staff try each refund of the order, including those that are paid already.
    private static void payRefunds(Turn turn) {
        var notes = turn.notes();
        for (var refund : turn.shop().orders.refundsOf(notes.id)) {
            if (turn.change(it -> it.refunds().settle(refund.id(), "In cash", STAFF)).isPresent()) {
                turn.tell("Staff pay the refund of %,d for %s.", refund.amount(), notes);
                notes.refundedByHand += refund.amount();
                turn.laws().requireCash(notes);
            }
        }
    }
}
