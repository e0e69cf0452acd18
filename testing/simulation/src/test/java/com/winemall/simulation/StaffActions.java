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
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome.Adjusted;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome.Done;
import com.winemall.order.orders.core.rules.ReplacementRules;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import com.winemall.settings.sections.PickupOffer.PickupStore;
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
                    new Action("claim for the warehouse", 2, in(PREPARING), StaffActions::claim),
                    new Action("postpone", 2, in(NOTPAYED, PREPARING), StaffActions::postpone),
                    new Action(
                            "end a postponement",
                            6,
                            order -> order.holds().postponedUntil() != null,
                            StaffActions::endPostponement),
                    new Action("add wines", 4, in(PREPARING), StaffActions::addWines),
                    new Action("pack", 6, in(PREPARING, READY), StaffActions::pack),
                    new Action(
                            "unpack",
                            1,
                            order -> order.handover().inCellarSince() != null,
                            StaffActions::unpack),
                    new Action("ship", 14, in(PREPARING), StaffActions::ship),
                    new Action("withdraw a shipment", 3, in(SHIPPING), StaffActions::undoShipment),
                    new Action("add a parcel", 2, in(SHIPPING), StaffActions::addParcel),
                    new Action("withdraw a delivery", 2, in(DELIVERED), StaffActions::undoDelivery),
                    new Action("withdraw the readiness", 2, in(READY), StaffActions::undoReadiness),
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
                            order -> order.dispatch().code() != null,
                            StaffActions::handOver),
                    new Action(
                            "hold for review",
                            1,
                            in(PREPARING, READY),
                            StaffActions::holdForReview),
                    new Action(
                            "end a review",
                            4,
                            order ->
                                    order.hold() == FulfilmentHold.REVIEW
                                            || order.hold() == FulfilmentHold.REDIRECTED,
                            StaffActions::endReview),
                    new Action("a database goes back", 2, in(PREPARING, READY), StaffActions::loss),
                    new Action("the audit names an order", 1, PAID, StaffActions::putInDoubt),
                    new Action(
                            "acknowledge a finding",
                            4,
                            it -> it.holds().inDoubt(),
                            StaffActions::acknowledge),
                    new Action(
                            "end an order in doubt",
                            3,
                            it -> it.holds().inDoubt(),
                            StaffActions::endInDoubt),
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
    private static void redirect(ActionContext context) {
        var place = context.oneOf(Place.ADDRESSES);
        var former = Place.of(context.order());
        if (place != former
                && context.change(it -> it.box().changeAddress(place.fulfilment, true))
                        instanceof FulfilmentRules.Outcome.Done) {
            context.shop().noteMove(context.notes(), former, place);
            context.log("Staff change the address of %s, for %s.", context.notes(), place);
        }
    }

    private static void printSlip(ActionContext context) {
        if (context.order().status() == PREPARING && context.notes().box == null) {
            context.log(
                    "The cellar prints the slip of %s, and picks %s.",
                    context.notes(), fillBox(context));
        }
    }

    private static void claim(ActionContext context) {
        if (context.change(it -> it.box().sendToCellar()) instanceof Done) {
            context.log(
                    "The warehouse claims %s, and picks %s.", context.notes(), fillBox(context));
        }
    }

    /// The cellar takes what the order says, unless it has done so before.
    private static Bottles fillBox(ActionContext context) {
        var notes = context.notes();
        notes.box = notes.box == null ? Bottles.in(context.order()) : notes.box;
        return notes.box;
    }

    /// To pack an order, the cellar compares the box with it.
    private static void pack(ActionContext context) {
        if (context.change(it -> it.box().pack()) instanceof Done) {
            for (var notes : inParcel(context)) {
                notes.box = Bottles.in(context.shop().orders.get(notes.id));
                context.log("The cellar packs %s with %s.", notes, notes.box);
            }
        }
    }

    private static void postpone(ActionContext context) {
        int days = context.between(1, 20);
        var until = context.shop().now().plus(Duration.ofDays(days));
        if (context.change(it -> it.box().postpone(until)) instanceof Done) {
            context.log("Staff keep %s back for %d days.", context.notes(), days);
            context.invariants().postponed(context.notes());
        }
    }

    /// Staff remove the date, or the polling job looks whether it has come.
    private static void endPostponement(ActionContext context) {
        var before = context.order().holds().postponedUntil();
        context.change(it -> {
            it.holds().endPostponementIfDue();
            return context.chance(70) ? it.box().postpone(null) : it;
        });
        if (before != null && context.order().holds().postponedUntil() == null) {
            context.log("%s may ship again.", context.notes());
        }
    }

    /// Now and then, the cellar packs the box before the new order is priced.
    private static void addWines(ActionContext context) {
        var shop = context.shop();
        var first = context.notes();
        var bottles = Bottles.of(context.oneOf(List.of(Wine.values())), context.between(1, 3));
        if (shop.isOpen()
                && shop.offers(bottles)
                && !shop.formerCustomers.contains(first.customer)
                && context.change(it -> it.box().expectAddition()) instanceof Done) {
            if (context.chance(15)) {
                pack(context);
            }
            var more = shop.addition(first, bottles);
            context.log("Staff add %s to the box of %s. This is %s.", bottles, first, more);
        }
    }

    private static void unpack(ActionContext context) {
        if (context.change(it -> it.box().unpack()) instanceof Done) {
            context.log("The cellar marks %s as not packed.", context.notes());
        }
    }

    private static void ship(ActionContext context) {
        var shipment = new Shipment("Vine Post", Integer.toString(context.between(1_000, 9_999)));
        boolean isCorrection = context.order().status() == SHIPPING;
        if (context.change(it -> it.box().ship(shipment)) instanceof Done && !isCorrection) {
            fillBox(context);
            for (var notes : inParcel(context)) {
                context.log("The cellar ships %s with %s.", notes, notes.box);
                context.invariants().boxLeft(notes);
            }
        }
    }

    /// Returns the notes of this order, and of those that travel with it.
    private static List<OrderNotes> inParcel(ActionContext context) {
        return context.shop().notes().stream()
                .filter(it ->
                        it.id.equals(context.notes().id)
                                || context.order()
                                        .dispatch()
                                        .travelsWith(context.shop().orders.get(it.id)))
                .toList();
    }

    private static void addParcel(ActionContext context) {
        var before = context.order().handover().shipment();
        if (before == null) {
            return;
        }
        var parcels = new ArrayList<>(before.parcels());
        parcels.add(new Parcel(Integer.toString(context.between(10_000, 99_999)), null));
        if (context.change(it -> it.box().ship(new Shipment(before.carrier(), parcels)))
                instanceof Done) {
            context.log("The cellar adds a parcel to %s.", context.notes());
        }
    }

    private static void undoDelivery(ActionContext context) {
        if (context.change(it -> it.box().undoDelivery()) instanceof Done) {
            context.log("%s has not arrived after all.", context.notes());
        }
    }

    private static void moveStore(ActionContext context) {
        var store = World.STORE;
        var moved =
                new PickupStore(
                        store.id().value(),
                        store.name(),
                        LocalizedText.of("Busan"),
                        store.hours(),
                        store.licence(),
                        false);
        if (context.change(
                it -> {
                    it.pickup().storeRelocated(moved);
                    return !it.batch().events().isEmpty();
                })) {
            context.log("The store of %s moves.", context.notes());
        }
    }

    private static void undoReadiness(ActionContext context) {
        if (context.change(it -> it.pickup().undoReadiness()) instanceof Done) {
            context.log("%s is not ready after all.", context.notes());
            context.notes().promisedUntil.remove(READY);
            context.notes().timeToAct.remove(READY);
        }
    }

    private static void undoShipment(ActionContext context) {
        if (context.change(it -> it.box().undoShipment()) instanceof Done) {
            context.log(
                    "The parcel of %s has not left after all, and the cellar withdraws its shipment.",
                    context.notes());
        }
    }

    private static void deliver(ActionContext context) {
        if (context.change(it -> it.box().deliver()) instanceof Done) {
            context.log("The carrier delivers %s.", context.notes());
        }
    }

    private static void makeReady(ActionContext context) {
        if (context.change(it -> it.pickup().ready(null, CODE)) instanceof Done) {
            context.log(
                    "The cellar makes %s ready for pick-up, with %s.",
                    context.notes(), fillBox(context));
        }
    }

    static void handOver(ActionContext context) {
        if (context.shop().isOpen()
                && context.change(it -> it.pickup().collect(CODE, STAFF_ID, STAFF))
                        instanceof Done) {
            context.log(
                    "%s collects %s, and gets %s.",
                    context.notes().customer, context.notes(), fillBox(context));
            context.invariants().boxLeft(context.notes());
        }
    }

    /// The cellar books the open return of an order, or a part of it.
    private static void bookReturn(ActionContext context) {
        var notes = context.notes();
        var listed =
                context.shop().orders.withdrawalsOf(notes.id).stream()
                        .filter(Withdrawal::awaitsBottles)
                        .toList();
        boolean isWhole = context.chance(40);
        var arrived =
                listed.stream()
                        .filter(_ -> isWhole || context.chance(60))
                        .map(it ->
                                isWhole ? it : it.withQuantity(context.between(1, it.quantity())))
                        .toList();
        if (arrived.isEmpty()) {
            return;
        }
        boolean restock = context.chance(70);
        long deduction = context.chance(80) ? 0 : 1_000L * context.between(1, 40);
        var reason = context.chance(20) ? context.aReason() : null;
        var receipt =
                new Receipt(
                        arrived.stream()
                                .map(it ->
                                        new Receipt.Line(it.id(), it.quantity(), restock, reason))
                                .toList(),
                        deduction,
                        null,
                        context.chance(15));
        var invariants = context.invariants();
        long costBefore = invariants.costOfBox(notes);
        int adjustmentsBefore = context.shop().orders.adjustmentsOf(notes.id).size();
        long waivedBefore = invariants.waived(notes);
        if (context.change(it -> it.receipts().receive(receipt))
                instanceof WithdrawalRules.Outcome.Done) {
            var refundedNow =
                    Bottles.of(arrived.stream().filter(it -> !it.refundedInAdvance()).toList());
            var refundedBefore = Bottles.of(arrived).minus(refundedNow);
            context.log(
                    "The cellar books the return of %s of %s%s, %s, and deducts %,d.%s",
                    Bottles.of(arrived),
                    notes,
                    wordsFor(reason),
                    wordsFor(restock),
                    deduction,
                    receipt.closesReturn() ? " It stops waiting for the rest." : "");
            notes.deductions += deduction;
            notes.announced =
                    receipt.closesReturn() ? Bottles.NONE : notes.announced.minus(refundedNow);
            notes.refundedInAdvance =
                    receipt.closesReturn()
                            ? Bottles.NONE
                            : notes.refundedInAdvance.minus(refundedBefore);
            notes.notRestocked = notes.notRestocked.minus(restock ? refundedBefore : Bottles.NONE);
            notes.grant(invariants.waived(notes) - waivedBefore);
            removed(context, refundedNow, refundedNow, reason, restock, costBefore + deduction);
            invariants.returnWasReceived(notes, adjustmentsBefore);
            if (context.chance(30)) {
                context.log("The cellar sends the same receipt again.");
                context.change(it -> it.receipts().receive(receipt));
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
    private static void switchMethod(ActionContext context) {
        var notes = context.notes();
        var place =
                Place.of(context.order()) == Place.STORE
                        ? context.oneOf(Place.ADDRESSES)
                        : Place.STORE;
        if (context.change(it -> it.box().switchTo(place.fulfilment)) instanceof Done) {
            context.log("The office switches %s to %s.", notes, place);
            context.shop().boxOf(notes).forEach(it -> it.paidFor = Place.STORE);
            notes.promisedUntil.remove(READY);
            notes.timeToAct.remove(READY);
        }
    }

    private static void holdForReview(ActionContext context) {
        boolean wasHeld = context.order().holds().heldForReview();
        context.change(it -> it.holds().holdForReview());
        if (context.order().holds().heldForReview() != wasHeld) {
            context.log("The office holds %s for a review.", context.notes());
        }
    }

    private static void endReview(ActionContext context) {
        var before = context.order().hold();
        context.change(it -> it.holds().endReview());
        if (context.order().hold() != before) {
            context.log("The office ends the review of %s.", context.notes());
        }
    }

    /// The cellar goes on with its work until the audit has run, which may name the order.
    private static void loss(ActionContext context) {
        context.shop().orders.isShippingStopped = true;
        context.log("A database loses data.");
        pack(context);
        ship(context);
        makeReady(context);
        handOver(context);
        if (context.chance(30) && PAID.test(context.order())) {
            putInDoubt(context);
        }
        context.shop().orders.isShippingStopped = false;
        context.log("The first audit after the data loss ends.");
    }

    private static void putInDoubt(ActionContext context) {
        if (!context.order().holds().inDoubt()) {
            context.notes().refundedWhenNamed =
                    context.shop().provider.accountOf(context.notes().id).refunded;
            setInDoubt(context, true);
            context.log("The audit names %s.", context.notes());
        }
    }

    private static void acknowledge(ActionContext context) {
        if (context.order().holds().inDoubt()) {
            context.notes().refundedWhenNamed = null;
            setInDoubt(context, false);
            context.log("The office acknowledges the finding about %s.", context.notes());
        }
    }

    /// As `OrderInDoubtService`.
    private static void setInDoubt(ActionContext context, boolean inDoubt) {
        context.change(it -> {
            it.holds().setInDoubt(inDoubt);
            context.shop().orders.pollRefundsOf(it.order().id());
            return it;
        });
    }

    private static void endInDoubt(ActionContext context) {
        var notes = context.notes();
        if (context.order().holds().inDoubt() && context.order().status().isInShop()) {
            long costBefore = context.invariants().costOfBox(notes);
            context.change(it -> it.repairs().end(null, "An apology"));
            context.log("The office ends %s to repair its finding.", notes);
            takenOut(
                    context, notes.kept, notes.kept.among(notes.announced), null, true, costBefore);
        }
    }

    private static void cancel(ActionContext context) {
        var notes = context.notes();
        var bottles = context.someOf(notes.kept);
        if (bottles.isEmpty() || context.order().status().isEnded()) {
            return;
        }
        long costBefore = context.invariants().costOfBox(notes);
        var outcome = context.change(it -> it.adjustments().cancel(bottles.lines(), BY_STAFF));
        if (outcome instanceof Adjusted || context.order().status().isEnded()) {
            context.log("The office cancels %s of %s.", bottles, notes);
            takenOut(context, bottles, bottles.among(notes.announced), null, true, costBefore);
        }
    }

    private static void refundBottles(ActionContext context) {
        var notes = context.notes();
        var bottles =
                context.someOf(
                        notes.announced.isEmpty() || context.chance(30)
                                ? notes.kept
                                : notes.announced);
        if (bottles.isEmpty()) {
            return;
        }
        boolean restock = context.chance(50);
        long costBefore = context.invariants().costOfBox(notes);
        var reason = context.chance(25) ? context.aReason() : null;
        boolean areOthers = !notes.announced.isEmpty() && context.chance(20);
        var request =
                new AdjustOrder(
                        bottles.lines(),
                        null,
                        "A reason",
                        null,
                        restock,
                        new AmountFor.WholeOrder(),
                        areOthers,
                        reason);
        if (context.change(it -> it.adjustments().refund(request))
                instanceof Adjusted(_, var adjustment)) {
            context.log(
                    "The office refunds %s of %s%s%s with %,d, %s.",
                    bottles,
                    notes,
                    wordsFor(reason),
                    areOthers ? ", besides the announced ones," : "",
                    adjustment.amount(),
                    wordsFor(restock));
            takenOut(
                    context,
                    bottles,
                    areOthers ? Bottles.NONE : bottles.among(notes.announced),
                    reason,
                    restock,
                    costBefore);
        }
    }

    /// Notes bottles that the office has taken out of an order.
    ///
    /// @param returnedBottles the subset that the customer is returning
    /// @param reason the return reason that staff gave for all of them; null if none
    private static void takenOut(
            ActionContext context,
            Bottles bottles,
            Bottles returnedBottles,
            WithdrawalReason reason,
            boolean restock,
            long costBefore) {
        var notes = context.notes();

        notes.announced = notes.announced.minus(returnedBottles);
        if (!restock && context.order().status().isDispatched()) {
            notes.refundedInAdvance = notes.refundedInAdvance.plus(returnedBottles);
        }
        removed(context, bottles, returnedBottles, reason, restock, costBefore);
    }

    private static void removed(
            ActionContext context,
            Bottles bottles,
            Bottles returnedBottles,
            WithdrawalReason reason,
            boolean restock,
            long costBefore) {
        var notes = context.notes();
        var unwanted = reason == null ? notes.unwantedAmong(returnedBottles) : bottles;
        if (reason == null ? context.order().status().isEnded() : reason.isMerchantFault()) {
            unwanted = Bottles.NONE;
        }
        notes.takenOutByShop = notes.takenOutByShop.plus(bottles.minus(unwanted));
        if (!restock && !context.order().status().isDispatched()) {
            // Bottles that the POS has sold do not leave a second time when they are written off.
            context.shop().supply =
                    context.shop().supply.plus(bottles.among(context.invariants().lacking()));
        }
        notes.remove(bottles, restock);
        if (unwanted.isEmpty()) {
            context.invariants().shopTookOutBottles(notes, bottles, costBefore);
        }
    }

    /// The office types an amount for an announced bottle. If that is all its worth, the shop takes
    /// the return upon itself.
    private static void refundTypedAmount(ActionContext context) {
        var notes = context.notes();
        if (notes.announced.isEmpty() || !context.order().status().isDispatched()) {
            return;
        }
        var wine = context.oneOf(notes.announced.wines());
        var bottle = Bottles.of(wine, 1);
        long inFull = quote(context, bottle, WithdrawalReason.FAULTY);
        long amount = Math.max(1, inFull + context.oneOf(List.of(0, 0, 0, -2_000, 2_000)));
        long asAnnounced = quote(context, bottle, null);
        var reason = asAnnounced < inFull && inFull <= amount ? WithdrawalReason.FAULTY : null;
        long worth = reason == null ? asAnnounced : inFull;
        long costBefore = context.invariants().costOfBox(notes);
        var request = new AdjustOrder(bottle.lines(), amount, "A reason", null, false);
        if (context.change(it -> it.adjustments().refund(request)) instanceof Adjusted) {
            context.log(
                    "The office types %,d for the announced %s of %s, where %,d is suggested.",
                    amount, bottle, notes, asAnnounced);
            long more = Math.max(0, amount - worth);
            notes.grant(more);
            notes.deductions += Math.max(0, worth - amount);
            takenOut(context, bottle, bottle, reason, false, costBefore + worth - amount);
        }
    }

    private static long quote(ActionContext context, Bottles bottles, WithdrawalReason reason) {
        return context.change(it -> it.adjustments().quoteForStaff(bottles.lines(), false, reason))
                .orElseThrow()
                .refund();
    }

    private static void refundAmount(ActionContext context) {
        var notes = context.notes();
        if (notes.kept.isEmpty()) {
            return;
        }
        var wine = context.oneOf(notes.kept.wines());
        long amount = 1_000L * context.between(1, 20);
        var subject =
                context.oneOf(
                        List.<AmountFor>of(
                                new AmountFor.Wine(wine.id()),
                                new AmountFor.Delivery(),
                                new AmountFor.WholeOrder()));
        var request =
                new AdjustOrder(List.of(), amount, "A reason", null, false, subject, false, null);
        if (context.change(it -> it.adjustments().refund(request)) instanceof Adjusted) {
            var cheaper =
                    switch (subject) {
                        case AmountFor.Wine _ -> List.of(wine);
                        case AmountFor.Delivery _ -> List.<Wine>of();
                        case AmountFor.WholeOrder _ -> notes.kept.wines();
                    };
            context.log(
                    "The office refunds %,d of %s for %s.",
                    amount, notes, cheaper.isEmpty() ? "the delivery" : cheaper);
            notes.goodwill += amount;
            cheaper.forEach(it -> notes.goodwillFor.merge(it, amount, Long::sum));
        }
    }

    private static void replace(ActionContext context) {
        var bottles = context.someOf(context.notes().kept);
        var by = new Order.Staff(STAFF_ID, STAFF);
        if (!bottles.isEmpty()
                && context.change(it ->
                        it.replacements()
                                .place(bottles.lines(), by, context.shop().stock.unclaimed()))
                        instanceof ReplacementRules.Outcome.Placed(var replacement)) {
            context.log(
                    "The office replaces %s of %s at no charge. This is %s.",
                    bottles, context.notes(), context.shop().notesOf(replacement.id()));
        }
    }

    private static void giveMoreTime(ActionContext context) {
        int days = context.between(1, 30);
        var until = context.shop().now().plus(Duration.ofDays(days));
        var outcome = context.change(it -> it.extension().extendTo(until));
        if (outcome instanceof ExtensionRules.Outcome.Extended) {
            context.log(
                    "The office moves the deadline of %s to day %d.",
                    context.notes(), context.shop().day() + days);
            context.notes().promisedUntil.put(context.order().status(), until);
        }
    }
}
