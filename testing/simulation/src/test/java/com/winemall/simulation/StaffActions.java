package com.winemall.simulation;

import static com.winemall.order.orders.core.order.OrderStatus.COLLECTED;
import static com.winemall.order.orders.core.order.OrderStatus.DELIVERED;
import static com.winemall.order.orders.core.order.OrderStatus.NOTPAYED;
import static com.winemall.order.orders.core.order.OrderStatus.PREPARING;
import static com.winemall.order.orders.core.order.OrderStatus.READY;
import static com.winemall.order.orders.core.order.OrderStatus.SHIPPING;
import static com.winemall.simulation.Action.in;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.WithdrawalReason;
import com.winemall.contracts.order.Parcel;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome.Adjusted;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome.Done;
import com.winemall.order.orders.core.rules.ReplacementRules;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import com.winemall.settings.PickupOffer.PickupStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/// What the cellar and the office do with orders in a [History].
final class StaffActions {

    static final String STAFF = "Choi";
    static final CustomerId STAFF_ID = new CustomerId(new UUID(2, 0));

    private static final Predicate<Order> PAID =
            in(PREPARING, READY, SHIPPING, DELIVERED, COLLECTED);
    private static final Predicate<Order> SENT = in(SHIPPING, DELIVERED, COLLECTED);
    private static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, "A note");
    static final String CODE = "012345";

    static final List<Action> ALL =
            List.of(
                    new Action("redirect", 4, in(PREPARING), StaffActions::redirect),
                    new Action(
                            "switch the delivery method",
                            3,
                            in(PREPARING, READY),
                            StaffActions::switchMethod),
                    new Action("print a slip", 4, in(PREPARING), StaffActions::printSlip),
                    new Action("pack", 6, in(PREPARING, READY), StaffActions::pack),
                    new Action(
                            "unpack",
                            1,
                            order -> order.handover().packedAt() != null,
                            StaffActions::unpack),
                    new Action("ship", 14, in(PREPARING), StaffActions::ship),
                    new Action(
                            "withdraw a shipment", 3, in(SHIPPING), StaffActions::withdrawShipment),
                    new Action("add a parcel", 2, in(SHIPPING), StaffActions::addParcel),
                    new Action(
                            "withdraw a delivery",
                            2,
                            in(DELIVERED),
                            StaffActions::withdrawDelivery),
                    new Action(
                            "withdraw the readiness",
                            2,
                            in(READY),
                            StaffActions::withdrawReadiness),
                    new Action("record a delivery", 8, in(SHIPPING), StaffActions::deliver),
                    new Action("make ready", 10, in(PREPARING), StaffActions::makeReady),
                    new Action(
                            "move the store",
                            1,
                            in(NOTPAYED, PREPARING, READY),
                            StaffActions::moveStore),
                    new Action(
                            "hand over",
                            4,
                            order -> order.handover().code() != null,
                            StaffActions::handOver),
                    new Action(
                            "hold for review",
                            1,
                            in(PREPARING, READY),
                            StaffActions::holdForReview),
                    new Action(
                            "end a review",
                            4,
                            order -> order.hold() == FulfilmentHold.REVIEW,
                            StaffActions::endReview),
                    new Action("a database goes back", 2, in(PREPARING, READY), StaffActions::loss),
                    new Action("the audit names an order", 1, PAID, StaffActions::putInDoubt),
                    new Action(
                            "acknowledge a finding",
                            4,
                            Order::isInDoubt,
                            StaffActions::acknowledge),
                    new Action(
                            "end an order in doubt", 3, Order::isInDoubt, StaffActions::endInDoubt),
                    new Action(
                            "cancel bottles for the shop",
                            3,
                            in(NOTPAYED, PREPARING, READY),
                            StaffActions::cancel),
                    new Action("refund bottles", 8, PAID, StaffActions::refundBottles),
                    new Action("refund an amount", 3, PAID, StaffActions::refundAmount),
                    new Action(
                            "type the amount of a refund",
                            6,
                            SENT,
                            StaffActions::refundTypedAmount),
                    new Action("send a replacement", 3, SENT, StaffActions::replace),
                    new Action(
                            "give more time", 2, in(NOTPAYED, READY), StaffActions::giveMoreTime),
                    new Action("book a return", 10, SENT, StaffActions::bookReturn));

    private StaffActions() {}

    // The cellar.

    /// Only staff can send a paid order to another country.
    private static void redirect(Turn turn) {
        var place = turn.oneOf(Place.ADDRESSES);
        if (place != Place.of(turn.order())
                && turn.change(it -> it.box().changeAddress(place.fulfilment, true))
                        instanceof FulfilmentRules.Outcome.Done) {
            turn.tell("Staff change the address of %s, for %s.", turn.notes(), place);
        }
    }

    private static void printSlip(Turn turn) {
        if (turn.order().status() == PREPARING && turn.notes().box == null) {
            turn.tell(
                    "The cellar prints the slip of %s, and picks %s.", turn.notes(), fillBox(turn));
        }
    }

    /// The cellar takes what the order says, unless it has done so before.
    private static Bottles fillBox(Turn turn) {
        var notes = turn.notes();
        notes.box = notes.box == null ? Bottles.in(turn.order()) : notes.box;
        return notes.box;
    }

    /// To pack an order, the cellar compares the box with it.
    private static void pack(Turn turn) {
        if (turn.change(it -> it.box().pack()) instanceof Done) {
            for (var notes : inParcel(turn)) {
                notes.box = Bottles.in(turn.shop().orders.get(notes.id));
                turn.tell("The cellar packs %s with %s.", notes, notes.box);
            }
        }
    }

    private static void unpack(Turn turn) {
        if (turn.change(it -> it.box().unpack()) instanceof Done) {
            turn.tell("The cellar marks %s as not packed.", turn.notes());
        }
    }

    private static void ship(Turn turn) {
        var shipment = new Shipment("Vine Post", Integer.toString(turn.between(1_000, 9_999)));
        boolean isCorrection = turn.order().status() == SHIPPING;
        if (turn.change(it -> it.box().ship(shipment)) instanceof Done && !isCorrection) {
            fillBox(turn);
            for (var notes : inParcel(turn)) {
                turn.tell("The cellar ships %s with %s.", notes, notes.box);
                turn.laws().boxLeft(notes);
            }
        }
    }

    /// Returns the notes of this order, and of those that travel with it.
    private static List<OrderNotes> inParcel(Turn turn) {
        return turn.shop().notes().stream()
                .filter(it ->
                        it.id.equals(turn.notes().id)
                                || turn.order()
                                        .handover()
                                        .travelsWith(turn.shop().orders.get(it.id)))
                .toList();
    }

    private static void addParcel(Turn turn) {
        var before = turn.order().handover().shipment();
        if (before == null) {
            return;
        }
        var parcels = new ArrayList<>(before.parcels());
        parcels.add(new Parcel(Integer.toString(turn.between(10_000, 99_999)), null));
        if (turn.change(it -> it.box().ship(new Shipment(before.carrier(), parcels)))
                instanceof Done) {
            turn.tell("The cellar adds a parcel to %s.", turn.notes());
        }
    }

    private static void withdrawDelivery(Turn turn) {
        if (turn.change(it -> it.box().withdrawDelivery()) instanceof Done) {
            turn.tell("%s has not arrived after all.", turn.notes());
        }
    }

    private static void moveStore(Turn turn) {
        var store = World.STORE;
        var moved =
                new PickupStore(
                        store.id().value(),
                        store.name(),
                        LocalizedText.of("Busan"),
                        store.hours(),
                        store.licence(),
                        false);
        if (turn.change(
                it -> {
                    it.pickup().storeMoved(moved);
                    return !it.batch().events().isEmpty();
                })) {
            turn.tell("The store of %s moves.", turn.notes());
        }
    }

    private static void withdrawReadiness(Turn turn) {
        if (turn.change(it -> it.pickup().withdrawReadiness()) instanceof Done) {
            turn.tell("%s is not ready after all.", turn.notes());
            turn.notes().promisedUntil.remove(READY);
            turn.notes().timeToAct.remove(READY);
        }
    }

    private static void withdrawShipment(Turn turn) {
        if (turn.change(it -> it.box().withdrawShipment()) instanceof Done) {
            turn.tell(
                    "The parcel of %s has not left after all, and the cellar withdraws its shipment.",
                    turn.notes());
        }
    }

    private static void deliver(Turn turn) {
        if (turn.change(it -> it.box().deliver()) instanceof Done) {
            turn.tell("The carrier delivers %s.", turn.notes());
        }
    }

    private static void makeReady(Turn turn) {
        if (turn.change(it -> it.pickup().ready(null, CODE)) instanceof Done) {
            turn.tell(
                    "The cellar makes %s ready for pick-up, with %s.", turn.notes(), fillBox(turn));
        }
    }

    static void handOver(Turn turn) {
        if (turn.shop().isOpen()
                && turn.change(it -> it.pickup().collect(CODE, STAFF_ID, STAFF)) instanceof Done) {
            turn.tell(
                    "%s collects %s, and gets %s.",
                    turn.notes().customer, turn.notes(), fillBox(turn));
            turn.laws().boxLeft(turn.notes());
        }
    }

    /// The cellar books a return that the console lists, or a part of it.
    private static void bookReturn(Turn turn) {
        var notes = turn.notes();
        var listed =
                turn.shop().orders.withdrawalsOf(notes.id).stream()
                        .filter(Withdrawal::awaitsBottles)
                        .toList();
        if (listed.isEmpty()) {
            return;
        }
        var withdrawal = turn.oneOf(listed);
        int quantity =
                turn.chance(70) ? withdrawal.quantity() : turn.between(1, withdrawal.quantity());
        var bottles = Bottles.of(Wine.of(withdrawal.productId()), quantity);
        boolean restock = turn.chance(70);
        long deduction = turn.chance(80) ? 0 : 1_000L * turn.between(1, 40);
        var reason = turn.chance(20) ? turn.aReason() : null;
        var receipt = new Withdrawal.Receipt(quantity, deduction, restock, null, reason);
        long costBefore = turn.laws().costOfBox(notes);
        if (turn.change(it -> it.withdrawals().receive(withdrawal.id(), receipt))
                instanceof WithdrawalRules.Outcome.Done) {
            turn.tell(
                    "The cellar books the return of %s of %s%s, %s, and deducts %,d.",
                    bottles, notes, wordsFor(reason), wordsFor(restock), deduction);
            notes.deductions += deduction;
            var refundedNow =
                    withdrawal.refundedInAdvance() ? Bottles.NONE : bottles.among(notes.announced);
            var refundedBefore = bottles.minus(refundedNow).among(notes.refundedInAdvance);
            notes.announced = notes.announced.minus(refundedNow);
            notes.refundedInAdvance = notes.refundedInAdvance.minus(refundedBefore);
            notes.notRestocked = notes.notRestocked.minus(restock ? refundedBefore : Bottles.NONE);
            removed(turn, refundedNow, refundedNow, reason, restock, costBefore + deduction);
            if (turn.chance(30)) {
                turn.tell("The cellar sends the same receipt again.");
                turn.change(it -> it.withdrawals().receive(withdrawal.id(), receipt));
            }
        }
    }

    private static String wordsFor(boolean restock) {
        return restock ? "to be sold again" : "not to be sold again";
    }

    private static String wordsFor(WithdrawalReason reason) {
        return reason == null ? "" : " as " + reason;
    }

    // The office.

    /// Either way, the box then costs what a pick-up does: its delivery is refunded or waived.
    private static void switchMethod(Turn turn) {
        var notes = turn.notes();
        var place =
                Place.of(turn.order()) == Place.STORE ? turn.oneOf(Place.ADDRESSES) : Place.STORE;
        if (turn.change(it -> it.fulfilment().switchTo(place.fulfilment)) instanceof Done) {
            turn.tell("The office switches %s to %s.", notes, place);
            turn.shop().boxOf(notes).forEach(it -> it.paidFor = Place.STORE);
            notes.promisedUntil.remove(READY);
            notes.timeToAct.remove(READY);
        }
    }

    private static void holdForReview(Turn turn) {
        var before = turn.order().hold();
        turn.change(it -> it.holds().holdForReview());
        if (turn.order().hold() != before) {
            turn.tell("The office holds %s for a review.", turn.notes());
        }
    }

    private static void endReview(Turn turn) {
        var before = turn.order().hold();
        turn.change(it -> it.holds().endReview());
        if (turn.order().hold() != before) {
            turn.tell("The office ends the review of %s.", turn.notes());
        }
    }

    /// The cellar goes on with its work until the audit has run, which may name the order.
    private static void loss(Turn turn) {
        turn.shop().orders.isShippingStopped = true;
        turn.tell("A database loses data.");
        pack(turn);
        ship(turn);
        makeReady(turn);
        handOver(turn);
        if (turn.chance(30) && PAID.test(turn.order())) {
            putInDoubt(turn);
        }
        turn.shop().orders.isShippingStopped = false;
        turn.tell("The first audit after the data loss ends.");
    }

    private static void putInDoubt(Turn turn) {
        if (!turn.order().isInDoubt()) {
            turn.notes().refundedWhenNamed =
                    turn.shop().provider.accountOf(turn.notes().id).refunded;
            setInDoubt(turn, true);
            turn.tell("The audit names %s.", turn.notes());
        }
    }

    private static void acknowledge(Turn turn) {
        if (turn.order().isInDoubt()) {
            turn.notes().refundedWhenNamed = null;
            setInDoubt(turn, false);
            turn.tell("The office acknowledges the finding about %s.", turn.notes());
        }
    }

    /// As `OrderInDoubtService`.
    private static void setInDoubt(Turn turn, boolean inDoubt) {
        turn.change(it -> {
            it.holds().setInDoubt(inDoubt);
            turn.shop().orders.lookAtRefundsOf(it.order().id());
            return it;
        });
    }

    private static void endInDoubt(Turn turn) {
        var notes = turn.notes();
        if (turn.order().isInDoubt() && turn.order().status().isInShop()) {
            long costBefore = turn.laws().costOfBox(notes);
            turn.change(it -> it.repairs().end(null, "An apology"));
            turn.tell("The office ends %s to repair its finding.", notes);
            takenOut(turn, notes.kept, notes.kept.among(notes.announced), null, true, costBefore);
        }
    }

    private static void cancel(Turn turn) {
        var notes = turn.notes();
        var bottles = turn.someOf(notes.kept);
        if (bottles.isEmpty() || turn.order().status().isEnded()) {
            return;
        }
        long costBefore = turn.laws().costOfBox(notes);
        var outcome = turn.change(it -> it.adjustments().cancel(bottles.lines(), BY_STAFF));
        if (outcome instanceof Adjusted || turn.order().status().isEnded()) {
            turn.tell("The office cancels %s of %s.", bottles, notes);
            takenOut(turn, bottles, bottles.among(notes.announced), null, true, costBefore);
        }
    }

    private static void refundBottles(Turn turn) {
        var notes = turn.notes();
        var bottles =
                turn.someOf(
                        notes.announced.isEmpty() || turn.chance(30)
                                ? notes.kept
                                : notes.announced);
        if (bottles.isEmpty()) {
            return;
        }
        boolean restock = turn.chance(50);
        long costBefore = turn.laws().costOfBox(notes);
        var reason = turn.chance(25) ? turn.aReason() : null;
        boolean areOthers = !notes.announced.isEmpty() && turn.chance(20);
        var wanted =
                new AdjustOrder(
                        bottles.lines(),
                        null,
                        "A reason",
                        null,
                        restock,
                        new AmountFor.WholeOrder(),
                        areOthers,
                        reason);
        if (turn.change(it -> it.adjustments().refund(wanted))
                instanceof Adjusted(_, var adjustment)) {
            turn.tell(
                    "The office refunds %s of %s%s%s with %,d, %s.",
                    bottles,
                    notes,
                    wordsFor(reason),
                    areOthers ? ", besides the announced ones," : "",
                    adjustment.amount(),
                    wordsFor(restock));
            takenOut(
                    turn,
                    bottles,
                    areOthers ? Bottles.NONE : bottles.among(notes.announced),
                    reason,
                    restock,
                    costBefore);
        }
    }

    /// Notes bottles that the office has taken out of an order.
    ///
    /// @param givenBack the subset that the customer is returning
    /// @param reason the return reason that staff gave for all of them; null if none
    private static void takenOut(
            Turn turn,
            Bottles bottles,
            Bottles givenBack,
            WithdrawalReason reason,
            boolean restock,
            long costBefore) {
        var notes = turn.notes();

        notes.announced = notes.announced.minus(givenBack);
        if (!restock && turn.order().status().hasLeft()) {
            notes.refundedInAdvance = notes.refundedInAdvance.plus(givenBack);
        }
        removed(turn, bottles, givenBack, reason, restock, costBefore);
    }

    private static void removed(
            Turn turn,
            Bottles bottles,
            Bottles givenBack,
            WithdrawalReason reason,
            boolean restock,
            long costBefore) {
        var notes = turn.notes();
        var unwanted = reason == null ? notes.unwantedAmong(givenBack) : bottles;
        if (reason == null ? turn.order().status().isEnded() : reason.isShopsFault()) {
            unwanted = Bottles.NONE;
        }
        notes.takenOutByShop = notes.takenOutByShop.plus(bottles.minus(unwanted));
        if (!restock && !turn.order().status().hasLeft()) {
            // Bottles that the POS has sold do not leave a second time when they are written off.
            turn.shop().supply = turn.shop().supply.plus(bottles.among(turn.laws().lacking()));
        }
        notes.remove(bottles, restock);
        if (unwanted.isEmpty()) {
            turn.laws().shopTookOutBottles(notes, bottles, costBefore);
        }
    }

    /// The office types an amount for an announced bottle. If that is all its worth, the shop takes
    /// the return upon itself.
    private static void refundTypedAmount(Turn turn) {
        var notes = turn.notes();
        if (notes.announced.isEmpty() || !turn.order().status().hasLeft()) {
            return;
        }
        var wine = turn.oneOf(notes.announced.wines());
        var bottle = Bottles.of(wine, 1);
        long inFull = quote(turn, bottle, WithdrawalReason.FAULTY);
        long amount = Math.max(1, inFull + turn.oneOf(List.of(0, 0, 0, -2_000, 2_000)));
        long asAnnounced = quote(turn, bottle, null);
        var reason = asAnnounced < inFull && inFull <= amount ? WithdrawalReason.FAULTY : null;
        long worth = reason == null ? asAnnounced : inFull;
        long costBefore = turn.laws().costOfBox(notes);
        var wanted = new AdjustOrder(bottle.lines(), amount, "A reason", null, false);
        if (turn.change(it -> it.adjustments().refund(wanted)) instanceof Adjusted) {
            turn.tell(
                    "The office types %,d for the announced %s of %s, where %,d is suggested.",
                    amount, bottle, notes, asAnnounced);
            long more = Math.max(0, amount - worth);
            notes.goodwill += more;
            notes.kept.wines().forEach(it -> notes.goodwillFor.merge(it, more, Long::sum));
            notes.deductions += Math.max(0, worth - amount);
            takenOut(turn, bottle, bottle, reason, false, costBefore + worth - amount);
        }
    }

    private static long quote(Turn turn, Bottles bottles, WithdrawalReason reason) {
        return turn.change(it -> it.adjustments().quoteForStaff(bottles.lines(), false, reason))
                .orElseThrow()
                .refund();
    }

    private static void refundAmount(Turn turn) {
        var notes = turn.notes();
        if (notes.kept.isEmpty()) {
            return;
        }
        var wine = turn.oneOf(notes.kept.wines());
        long amount = 1_000L * turn.between(1, 20);
        var subject =
                turn.oneOf(
                        List.<AmountFor>of(
                                new AmountFor.Wine(wine.id()),
                                new AmountFor.Delivery(),
                                new AmountFor.WholeOrder()));
        var wanted =
                new AdjustOrder(List.of(), amount, "A reason", null, false, subject, false, null);
        if (turn.change(it -> it.adjustments().refund(wanted)) instanceof Adjusted) {
            var cheaper =
                    switch (subject) {
                        case AmountFor.Wine _ -> List.of(wine);
                        case AmountFor.Delivery _ -> List.<Wine>of();
                        case AmountFor.WholeOrder _ -> notes.kept.wines();
                    };
            turn.tell(
                    "The office refunds %,d of %s for %s.",
                    amount, notes, cheaper.isEmpty() ? "the delivery" : cheaper);
            notes.goodwill += amount;
            cheaper.forEach(it -> notes.goodwillFor.merge(it, amount, Long::sum));
        }
    }

    private static void replace(Turn turn) {
        var bottles = turn.someOf(turn.notes().kept);
        var by = new Order.Staff(STAFF_ID, STAFF);
        if (!bottles.isEmpty()
                && turn.change(it ->
                        it.replacements().place(bottles.lines(), by, turn.shop().stock.unclaimed()))
                        instanceof ReplacementRules.Outcome.Placed(var replacement)) {
            turn.tell(
                    "The office replaces %s of %s at no charge. This is %s.",
                    bottles, turn.notes(), turn.shop().notesOf(replacement.id()));
        }
    }

    private static void giveMoreTime(Turn turn) {
        int days = turn.between(1, 30);
        var until = turn.shop().now().plus(Duration.ofDays(days));
        var outcome = turn.change(it -> it.deadlines().extendTo(until));
        if (outcome instanceof ExtensionRules.Outcome.Extended
                || outcome instanceof ExtensionRules.Outcome.Unanswered) {
            turn.tell(
                    "The office moves the deadline of %s to day %d.",
                    turn.notes(), turn.shop().day() + days);
            turn.notes().promisedUntil.put(turn.order().status(), until);
        }
    }
}
