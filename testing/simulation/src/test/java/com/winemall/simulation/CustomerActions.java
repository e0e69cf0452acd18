package com.winemall.simulation;

import static com.winemall.order.orders.core.order.OrderStatus.COLLECTED;
import static com.winemall.order.orders.core.order.OrderStatus.DELIVERED;
import static com.winemall.order.orders.core.order.OrderStatus.NOTPAYED;
import static com.winemall.order.orders.core.order.OrderStatus.PREPARING;
import static com.winemall.order.orders.core.order.OrderStatus.READY;
import static com.winemall.order.orders.core.order.OrderStatus.SHIPPING;
import static com.winemall.simulation.Action.in;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.provider.PaymentProvider.Dispute;
import com.winemall.order.orders.core.provider.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import com.winemall.simulation.SimulatedProvider.Card;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// What customers and their banks do in a [History].
final class CustomerActions {

    static final List<Action> ALL =
            List.of(
                    new Action("order", 6, CustomerActions::order),
                    new Action("delete the account", 1, CustomerActions::deleteAccount),
                    withAccount("pay", 40, in(NOTPAYED), CustomerActions::pay),
                    withAccount(
                            "choose pick-up or delivery", 5, in(NOTPAYED), CustomerActions::choose),
                    withAccount(
                            "ask for more time to pay",
                            2,
                            in(NOTPAYED),
                            CustomerActions::askForTime),
                    withAccount("add to a box", 40, in(NOTPAYED), CustomerActions::addToBox),
                    withAccount("buy more for a box", 8, in(PREPARING), CustomerActions::buyMore),
                    withAccount(
                            "change the address", 1, in(PREPARING), CustomerActions::changeAddress),
                    withAccount(
                            "cancel bottles",
                            8,
                            in(NOTPAYED, PREPARING, READY),
                            CustomerActions::cancel),
                    withAccount(
                            "announce a return",
                            10,
                            in(SHIPPING, DELIVERED, COLLECTED),
                            CustomerActions::requestWithdrawal),
                    withAccount(
                            "keep announced bottles",
                            1,
                            in(SHIPPING, DELIVERED, COLLECTED),
                            CustomerActions::keepBottles),
                    new Action(
                            "dispute a payment",
                            2,
                            in(PREPARING, READY, SHIPPING, DELIVERED, COLLECTED),
                            CustomerActions::dispute),
                    new Action(
                            "decide a dispute",
                            5,
                            order -> order.hold() == FulfilmentHold.DISPUTE,
                            CustomerActions::decideDispute));

    private static final Order.Cancellation BY_CUSTOMER =
            new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null);

    private CustomerActions() {}

    static Action withAccount(
            String name, int weight, Predicate<Order> suits, Consumer<Turn> play) {
        return new Action(
                name,
                weight,
                suits,
                turn -> {
                    if (!turn.shop().formerCustomers.contains(turn.notes().customer)) {
                        play.accept(turn);
                    }
                });
    }

    /// Chooses a customer who can order now. A holiday rejects all requests for new orders before
    /// they reach a rule.
    static Optional<Customer> shopper(Turn turn) {
        return Optional.of(turn.oneOf(List.of(Customer.values())))
                .filter(it -> turn.shop().isOpen() && !turn.shop().formerCustomers.contains(it));
    }

    private static void order(Turn turn) {
        var customer = shopper(turn).orElse(null);
        if (customer == null) {
            return;
        }
        var shop = turn.shop();
        var wanted = turn.oneOf(List.of(Coupon.values()));
        var bottles =
                wanted.minimum > 0 && turn.chance(50)
                        ? justEnough(turn, wanted.minimum)
                        : turn.chance(25) ? aFewBottles(turn) : anyBottles(turn);
        if (!shop.offers(bottles)) {
            return;
        }
        var coupon = wanted.on(bottles) > 0 ? wanted : Coupon.NONE;
        var staff =
                turn.chance(20) ? new Order.Staff(StaffActions.STAFF_ID, StaffActions.STAFF) : null;
        var place = turn.oneOf(List.of(Place.values()));
        var notes = shop.order(customer, bottles, coupon, place, staff);
        turn.tell(
                "%s orders %s%s, for %s and with %s. This is %s, and it costs %,d.",
                customer,
                bottles,
                staff == null ? "" : " by phone",
                place,
                coupon,
                notes,
                shop.orders.get(notes.id).total());
    }

    private static Bottles anyBottles(Turn turn) {
        var bottles = Bottles.NONE;
        for (int lines = turn.between(1, 3); lines > 0; lines--) {
            bottles = bottles.with(turn.oneOf(List.of(Wine.values())), turn.between(1, 3));
        }
        return bottles;
    }

    /// Chooses bottles of which each is needed to reach a minimum.
    private static Bottles justEnough(Turn turn, long minimum) {
        var wine = turn.oneOf(List.of(Wine.RIOJA, Wine.BAROLO));
        return Bottles.of(wine, (int) Math.ceilDiv(minimum, wine.price));
    }

    /// Chooses too little for a free delivery.
    private static Bottles aFewBottles(Turn turn) {
        return Bottles.of(turn.oneOf(List.of(Wine.RIESLING, Wine.RIOJA)), turn.between(1, 4));
    }

    private static void deleteAccount(Turn turn) {
        var shop = turn.shop();
        var customer = turn.oneOf(List.of(Customer.values()));
        if (shop.formerCustomers.isEmpty()) {
            shop.formerCustomers.add(customer);
            turn.tell("%s deletes the account.", customer);
            shop.notes().stream()
                    .filter(it -> it.customer == customer)
                    .forEach(it -> shop.run(shop.orders.change(it.id, LockedOrder::customerLeft)));
        }
    }

    static void pay(Turn turn) {
        boolean wasUnpaid = turn.order().status() == NOTPAYED;
        turn.shop()
                .run(
                        turn.shop()
                                .orders
                                .pay(turn.notes().id, turn.chance(10) ? Card.DECLINED : Card.OK));
        if (wasUnpaid && turn.order().status() == PREPARING) {
            turn.tell(
                    "%s pays %,d for %s.",
                    turn.notes().customer, turn.order().total(), turn.notes());
        }
    }

    private static void choose(Turn turn) {
        var place = turn.oneOf(List.of(Place.values()));
        if (turn.change(it -> it.fulfilment().choose(place.fulfilment))
                instanceof FulfilmentRules.Outcome.Done) {
            turn.tell("%s chooses %s for %s.", turn.notes().customer, place, turn.notes());
        }
    }

    private static void addToBox(Turn turn) {
        var shop = turn.shop();
        var notes = turn.notes();
        var paid =
                shop.notes().stream()
                        .filter(it ->
                                it.customer == notes.customer
                                        && shop.orders.get(it.id).status() == PREPARING)
                        .toList();
        if (paid.isEmpty() || turn.order().handover().isAddedToBox()) {
            return;
        }
        addToBox(turn, turn.oneOf(paid));
    }

    private static void addToBox(Turn turn, OrderNotes first) {
        var shop = turn.shop();
        var notes = turn.notes();
        shop.run(shop.orders.addToBox(notes.id, first.id));
        if (turn.order().handover().isAddedToBox()) {
            turn.tell("%s adds %s to the box of %s.", notes.customer, notes, first);
        }
    }

    /// Orders, adds and pays in one step, because boxes of several paid orders are rare otherwise.
    private static void buyMore(Turn turn) {
        var shop = turn.shop();
        var place = Place.of(turn.order());
        var bottles = aFewBottles(turn);
        if (!shop.isOpen() || place == Place.STORE || !shop.offers(bottles)) {
            return;
        }
        var more = shop.order(turn.notes().customer, bottles, Coupon.NONE, place, null);
        turn.tell("%s orders %s, for %s. This is %s.", more.customer, more.ordered, place, more);
        addToBox(turn.about(more), turn.notes());
        pay(turn.about(more));
    }

    private static void askForTime(Turn turn) {
        if (turn.change(it -> it.extension().request())
                instanceof ExtensionRules.Outcome.Unanswered) {
            turn.tell("%s asks for more time to pay %s.", turn.notes().customer, turn.notes());
        }
    }

    private static void changeAddress(Turn turn) {
        var place = turn.oneOf(Place.ADDRESSES);
        var wanted = place.fulfilment.withNote("Ring " + turn.between(2, 9) + " times");
        if (turn.change(it -> it.box().changeAddress(wanted, false))
                instanceof FulfilmentRules.Outcome.Done) {
            turn.tell(
                    "%s changes the address of %s, for %s.",
                    turn.notes().customer, turn.notes(), place);
        }
    }

    private static void cancel(Turn turn) {
        var notes = turn.notes();
        var bottles = turn.someOf(notes.kept);
        if (bottles.isEmpty() || turn.order().status().isEnded()) {
            return;
        }

        var outcome = turn.change(it -> it.adjustments().cancel(bottles.lines(), BY_CUSTOMER));
        if (outcome instanceof AdjustOrder.Outcome.Adjusted || turn.order().status().isEnded()) {
            turn.tell("%s cancels %s of %s.", notes.customer, bottles, notes);
            notes.remove(bottles, true);
            turn.laws().customerCancelled(notes);
            notes.announced = notes.announced.minus(bottles.among(notes.announced));
        }
    }

    private static void requestWithdrawal(Turn turn) {
        var notes = turn.notes();
        var atHome = notes.kept.minus(notes.announced);
        if (atHome.isEmpty()) {
            return;
        }
        var bottles = turn.someOfOneWine(atHome);
        var line = bottles.lines().getFirst();
        var wine = bottles.wines().getFirst();
        var reason = notes.announced.count(wine) > 0 ? notes.reasons.get(wine) : turn.aReason();
        var outcome =
                turn.change(
                        it -> it.withdrawals().request(line.productId(), line.quantity(), reason));
        if (outcome instanceof WithdrawalRules.Outcome.Done) {
            turn.tell(
                    "%s announces the return of %s of %s, as %s.",
                    notes.customer, bottles, notes, reason);
            notes.reasons.put(wine, reason);
            notes.announced = notes.announced.plus(bottles);
        } else if (turn.order().status().hasLeft() && turn.order().replaces() == null) {
            turn.tell(
                    "%s wants to give back %s of %s, and is refused.",
                    notes.customer, bottles, notes);
            turn.laws().withdrawalWasRefused(notes);
        }
    }

    private static void keepBottles(Turn turn) {
        var notes = turn.notes();
        var open =
                turn.shop().orders.withdrawalsOf(notes.id).stream()
                        .filter(it -> it.status() == Withdrawal.Status.REQUESTED)
                        .toList();
        if (open.isEmpty()) {
            return;
        }
        var withdrawal = turn.oneOf(open);
        if (turn.change(it -> it.withdrawals().end(withdrawal.id()))
                instanceof WithdrawalRules.Outcome.Done) {
            var bottles = Bottles.of(Wine.of(withdrawal.productId()), withdrawal.quantity());
            turn.tell("%s keeps %s of %s after all.", notes.customer, bottles, notes);
            notes.announced = notes.announced.minus(bottles.among(notes.announced));
        }
    }

    private static void dispute(Turn turn) {
        var account = turn.shop().provider.accountOf(turn.notes().id);
        long amount = account.captured - account.refunded;
        if (account.dispute == null && amount > 0) {
            turn.tell(
                    "%s disputes the payment of %s at the bank.",
                    turn.notes().customer, turn.notes());
            report(
                    turn,
                    new Dispute(
                            turn.notes().id.toString(),
                            DisputeStatus.OPEN,
                            amount,
                            "fraudulent",
                            null,
                            turn.shop().now()));
        }
    }

    private static void decideDispute(Turn turn) {
        var open = turn.shop().provider.accountOf(turn.notes().id).dispute;
        if (open != null && open.status() == DisputeStatus.OPEN) {
            var decision = turn.chance(50) ? DisputeStatus.LOST : DisputeStatus.CLOSED;
            turn.tell(
                    "The bank decides the dispute of %s for the %s.",
                    turn.notes(), decision == DisputeStatus.LOST ? "customer" : "shop");
            report(
                    turn,
                    new Dispute(
                            open.id(),
                            decision,
                            open.amount(),
                            open.reason(),
                            null,
                            open.openedAt()));
        }
    }

    /// As the provider's webhook does.
    private static void report(Turn turn, Dispute dispute) {
        var shop = turn.shop();
        var id = turn.notes().id;
        shop.provider.accountOf(id).dispute = dispute;
        shop.run(shop.orders.change(id, it -> it.disputes().update(List.of(dispute))));
        shop.orders.lookAtRefundsOf(id);
    }
}
