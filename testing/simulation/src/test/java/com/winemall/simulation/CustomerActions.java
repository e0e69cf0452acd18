package com.winemall.simulation;

import static com.winemall.order.orders.core.order.OrderStatus.COLLECTED;
import static com.winemall.order.orders.core.order.OrderStatus.DELIVERED;
import static com.winemall.order.orders.core.order.OrderStatus.NOTPAYED;
import static com.winemall.order.orders.core.order.OrderStatus.PREPARING;
import static com.winemall.order.orders.core.order.OrderStatus.READY;
import static com.winemall.order.orders.core.order.OrderStatus.SHIPPING;
import static com.winemall.simulation.Action.in;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import com.winemall.simulation.SimulatedProvider.Card;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
                            CustomerActions::requestExtension),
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
                            "withdraw during packing",
                            3,
                            order ->
                                    order.status() == PREPARING
                                            && order.handover().inCellarSince() != null,
                            CustomerActions::requestWithdrawal),
                    withAccount(
                            "use the public withdrawal form",
                            1,
                            in(NOTPAYED, PREPARING, READY, SHIPPING, DELIVERED, COLLECTED),
                            CustomerActions::submitStatement),
                    withAccount(
                            "keep announced bottles",
                            1,
                            in(PREPARING, READY, SHIPPING, DELIVERED, COLLECTED),
                            CustomerActions::keepBottles),
                    withAccount(
                            "claim a guest's order",
                            3,
                            CustomerActions::isGuestOrder,
                            CustomerActions::claim),
                    new Action(
                            "take a claimed order back",
                            3,
                            order -> order.placement().claimedFrom() != null,
                            CustomerActions::takeBack),
                    withAccount(
                            "redirect a claimed order",
                            6,
                            order ->
                                    order.placement().claimedFrom() != null
                                            && order.status() == PREPARING,
                            CustomerActions::changeAddress),
                    withAccount(
                            "correct a guest's address",
                            2,
                            CustomerActions::isGuestOrder,
                            CustomerActions::correctEmail),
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
            String name, int weight, Predicate<Order> suits, Consumer<ActionContext> play) {
        return new Action(
                name,
                weight,
                suits,
                context -> {
                    if (!context.shop().formerCustomers.contains(context.notes().customer)) {
                        play.accept(context);
                    }
                });
    }

    /// Chooses a customer who can order now. A holiday rejects all requests for new orders before
    /// they reach a rule.
    static Optional<Customer> shopper(ActionContext context) {
        return Optional.of(context.oneOf(List.of(Customer.values())))
                .filter(it ->
                        context.shop().isOpen() && !context.shop().formerCustomers.contains(it));
    }

    private static void order(ActionContext context) {
        var customer = shopper(context).orElse(null);
        if (customer == null) {
            return;
        }
        var shop = context.shop();
        var requested = context.oneOf(List.of(Coupon.values()));
        var bottles =
                requested.minimum > 0 && context.chance(50)
                        ? justEnough(context, requested.minimum)
                        : context.chance(25) ? aFewBottles(context) : anyBottles(context);
        if (!shop.offers(bottles)) {
            return;
        }
        var coupon = requested.on(bottles) > 0 ? requested : Coupon.NONE;
        var staff =
                context.chance(20)
                        ? new Order.Staff(StaffActions.STAFF_ID, StaffActions.STAFF)
                        : null;
        var place = context.oneOf(List.of(Place.values()));
        var notes = shop.order(customer, bottles, coupon, place, staff);
        context.log(
                "%s orders %s%s, for %s and with %s. This is %s, and it costs %,d.",
                customer,
                bottles,
                staff == null ? "" : " by phone",
                place,
                coupon,
                notes,
                shop.orders.get(notes.id).total());
    }

    private static Bottles anyBottles(ActionContext context) {
        var bottles = Bottles.NONE;
        for (int lines = context.between(1, 3); lines > 0; lines--) {
            bottles = bottles.with(context.oneOf(List.of(Wine.values())), context.between(1, 3));
        }
        return bottles;
    }

    /// Chooses bottles of which each is needed to reach a minimum.
    private static Bottles justEnough(ActionContext context, long minimum) {
        var wine = context.oneOf(List.of(Wine.RIOJA, Wine.BAROLO));
        return Bottles.of(wine, (int) Math.ceilDiv(minimum, wine.price));
    }

    /// Chooses too little for a free delivery.
    private static Bottles aFewBottles(ActionContext context) {
        return Bottles.of(context.oneOf(List.of(Wine.RIESLING, Wine.RIOJA)), context.between(1, 4));
    }

    private static void deleteAccount(ActionContext context) {
        var shop = context.shop();
        var customer = context.oneOf(List.of(Customer.values()));
        if (shop.formerCustomers.isEmpty()) {
            shop.formerCustomers.add(customer);
            context.log("%s deletes the account.", customer);
            shop.notes().stream()
                    .filter(it -> it.customer == customer)
                    .forEach(it ->
                            shop.run(shop.orders.change(it.id, LockedOrder::customerDeleted)));
        }
    }

    /// Sales and offline payments need a confirmed address.
    private static boolean isGuestOrder(Order order) {
        return Customer.of(order) == Customer.PARK
                && order.terms().saleId() == null
                && order.offlinePayment() == null;
    }

    private static void claim(ActionContext context) {
        var shop = context.shop();
        var claimed = context.notes();
        var related = shop.boxOf(claimed).stream().map(it -> shop.orders.get(it.id)).toList();
        var replaced = context.order().placement().replaces();
        if (!related.stream().allMatch(CustomerActions::isGuestOrder)
                || (replaced != null && !isGuestOrder(shop.orders.get(replaced)))
                || shop.formerCustomers.contains(Customer.KIM)) {
            return;
        }
        shop.run(shop.orders.claim(claimed.id, Customer.KIM.id()));
        context.log("%s claims %s of the guest %s.", Customer.KIM, claimed, claimed.customer);
        noteOwners(shop);
    }

    private static void takeBack(ActionContext context) {
        var shop = context.shop();
        var guest = Customer.PARK;
        if (shop.formerCustomers.contains(guest)) {
            return;
        }
        var before =
                shop.notes().stream()
                        .collect(
                                Collectors.toMap(
                                        it -> it.id, it -> shop.orders.get(it.id).state()));
        shop.run(shop.orders.takeBack(guest.id()));
        context.log("%s corrects the email address, and takes back what was claimed.", guest);
        noteOwners(shop);
        for (var notes : shop.notes()) {
            var was = new Order(before.get(notes.id));
            var order = shop.orders.get(notes.id);
            if (was.placement().claimedFrom() == null || order.status() != PREPARING) {
                continue;
            }
            shop.noteMove(notes, Place.of(was), Place.of(order));
            boolean isBack =
                    notes.customer == guest
                            && Objects.equals(
                                    order.fulfilment(), was.placement().claimedFulfilment());
            if (!isBack && order.hold() == null) {
                throw new Violation(notes + " is neither back with its guest nor on hold");
            }
        }
    }

    private static void noteOwners(SimulatedShop shop) {
        for (var notes : shop.notes()) {
            var order = shop.orders.get(notes.id);
            notes.customer = Customer.of(order);
            for (var other :
                    Stream.of(order.handover().boxId(), order.placement().replaces())
                            .filter(Objects::nonNull)
                            .toList()) {
                if (Customer.of(shop.orders.get(other)) != notes.customer) {
                    throw new Violation(
                            notes
                                    + " and "
                                    + shop.notesOf(other)
                                    + " belong together, but have two owners");
                }
            }
        }
    }

    private static void correctEmail(ActionContext context) {
        if (!isGuestOrder(context.order()) || context.order().status().isEnded()) {
            return;
        }
        var code = Pickup.codeOf(context.dice().nextLong());
        context.shop()
                .run(
                        context.shop()
                                .orders
                                .change(
                                        context.notes().id,
                                        it -> it.guest().emailCorrected(2, code)));
        context.log(
                "%s corrects the email address of %s.", context.notes().customer, context.notes());
        if (context.order().status() == READY && !code.equals(context.order().dispatch().code())) {
            throw new Violation(
                    context.notes() + " has kept the code that went to a wrong address");
        }
    }

    static void pay(ActionContext context) {
        boolean wasUnpaid = context.order().status() == NOTPAYED;
        context.shop()
                .run(
                        context.shop()
                                .orders
                                .pay(
                                        context.notes().id,
                                        context.chance(10) ? Card.DECLINED : Card.OK));
        if (wasUnpaid && context.order().status() == PREPARING) {
            context.log(
                    "%s pays %,d for %s.",
                    context.notes().customer, context.order().total(), context.notes());
        }
    }

    private static void choose(ActionContext context) {
        var place = context.oneOf(List.of(Place.values()));
        if (context.change(it -> it.fulfilment().choose(place.fulfilment))
                instanceof FulfilmentRules.Outcome.Done) {
            context.log("%s chooses %s for %s.", context.notes().customer, place, context.notes());
        }
    }

    private static void addToBox(ActionContext context) {
        var shop = context.shop();
        var notes = context.notes();
        var paid =
                shop.notes().stream()
                        .filter(it ->
                                it.customer == notes.customer
                                        && shop.orders.get(it.id).status() == PREPARING)
                        .toList();
        if (paid.isEmpty() || context.order().dispatch().isAddedToBox()) {
            return;
        }
        addToBox(context, context.oneOf(paid));
    }

    private static void addToBox(ActionContext context, OrderNotes first) {
        var shop = context.shop();
        var notes = context.notes();
        shop.run(shop.orders.addToBox(notes.id, first.id));
        if (context.order().dispatch().isAddedToBox()) {
            context.log("%s adds %s to the box of %s.", notes.customer, notes, first);
        }
    }

    /// Orders, adds and pays in one step, because boxes of several paid orders are rare otherwise.
    private static void buyMore(ActionContext context) {
        var shop = context.shop();
        var place = Place.of(context.order());
        var bottles = aFewBottles(context);
        if (!shop.isOpen() || place == Place.STORE || !shop.offers(bottles)) {
            return;
        }
        var more = shop.order(context.notes().customer, bottles, Coupon.NONE, place, null);
        context.log("%s orders %s, for %s. This is %s.", more.customer, more.ordered, place, more);
        addToBox(context.about(more), context.notes());
        pay(context.about(more));
    }

    private static void requestExtension(ActionContext context) {
        if (context.change(it -> it.extension().request(false))
                instanceof ExtensionRules.Outcome.Extended) {
            context.log(
                    "%s asks for more time to pay %s.", context.notes().customer, context.notes());
        }
    }

    private static void changeAddress(ActionContext context) {
        var place = context.oneOf(Place.ADDRESSES);
        var requested = place.fulfilment.withNote("Ring " + context.between(2, 9) + " times");
        var former = Place.of(context.order());
        var before = context.order().fulfilment();
        var outcome =
                context.change(it -> {
                    var result = it.box().changeAddress(requested, false);
                    it.guest().reviewRedirection(null);
                    return result;
                });
        if (outcome instanceof FulfilmentRules.Outcome.Done) {
            var order = context.order();
            if (order.placement().claimedFrom() != null
                    && !requested.equals(before)
                    && !requested.equals(order.placement().claimedFulfilment())
                    && order.hold() == null) {
                throw new Violation(
                        context.notes() + " was redirected after a claim, and can ship");
            }
            context.shop().noteMove(context.notes(), former, place);
            context.log(
                    "%s changes the address of %s, for %s.",
                    context.notes().customer, context.notes(), place);
        }
    }

    private static void cancel(ActionContext context) {
        var notes = context.notes();
        var bottles = context.someOf(notes.kept);
        if (bottles.isEmpty() || context.order().status().isEnded()) {
            return;
        }

        var outcome = context.change(it -> it.adjustments().cancel(bottles.lines(), BY_CUSTOMER));
        if (outcome instanceof AdjustOrder.Outcome.Adjusted || context.order().status().isEnded()) {
            context.log("%s cancels %s of %s.", notes.customer, bottles, notes);
            notes.remove(bottles, true);
            context.invariants().customerCancelled(notes);
            notes.announced = notes.announced.minus(bottles.among(notes.announced));
        }
    }

    private static void requestWithdrawal(ActionContext context) {
        var notes = context.notes();
        var atHome = notes.kept.minus(notes.announced);
        if (atHome.isEmpty()) {
            return;
        }
        var bottles = context.chance(30) ? atHome : context.someOfOneWine(atHome);
        boolean isInShop = context.order().status().isInShop();
        var stated =
                bottles.among(notes.announced).wines().stream().map(notes.reasons::get).toList();
        var reason =
                isInShop
                        ? WithdrawalReason.CHANGED_MIND
                        : stated.stream().findFirst().orElseGet(context::aReason);
        // The notes have one reason for each wine.
        if (stated.stream().anyMatch(it -> it != reason)) {
            return;
        }
        var outcome = context.change(it -> it.withdrawals().request(bottles.lines(), reason));
        if (outcome instanceof WithdrawalRules.Outcome.Done) {
            context.log(
                    "%s announces the return of %s of %s, as %s.",
                    notes.customer, bottles, notes, reason);
            bottles.wines().forEach(wine -> notes.reasons.put(wine, reason));
            notes.announced = notes.announced.plus(bottles);
        }
        if (isInShop && context.order().placement().replaces() == null) {
            context.invariants()
                    .withdrewInShop(notes, outcome instanceof WithdrawalRules.Outcome.Done);
        } else if (!(outcome instanceof WithdrawalRules.Outcome.Done)
                && context.order().status().isDispatched()
                && context.order().placement().replaces() == null) {
            context.log(
                    "%s wants to return %s of %s, and is rejected.",
                    notes.customer, bottles, notes);
            context.invariants().withdrawalWasRejected(notes);
        }
    }

    /// Staff may match the statement days after its receipt.
    private static void submitStatement(ActionContext context) {
        var notes = context.notes();
        var rest = notes.kept.minus(notes.announced);
        // The notes have one reason for each wine.
        if (notes.announced.wines().stream()
                .anyMatch(wine -> notes.reasons.get(wine) != WithdrawalReason.CHANGED_MIND)) {
            return;
        }
        var receivedAt = context.shop().now().minus(Duration.ofHours(context.between(0, 72)));
        if (context.change(it -> it.withdrawals().acceptStatement(receivedAt))
                instanceof WithdrawalRules.Outcome.Done) {
            context.log("%s withdraws from all of %s.", notes.customer, notes);
            rest.wines().forEach(wine -> notes.reasons.put(wine, WithdrawalReason.CHANGED_MIND));
            notes.announced = notes.announced.plus(rest);
            if (context.order().status().isInShop()) {
                context.invariants().withdrewInShop(notes, true);
            }
        }
    }

    private static void keepBottles(ActionContext context) {
        var notes = context.notes();
        var open =
                context.shop().orders.withdrawalsOf(notes.id).stream()
                        .filter(it -> it.status() == Withdrawal.Status.REQUESTED)
                        .toList();
        if (open.isEmpty()) {
            return;
        }
        var lines = context.chance(50) ? open : List.of(context.oneOf(open));
        long waivedBefore = context.invariants().waived(notes);
        if (context.change(it -> it.withdrawals().end(lines.stream().map(Withdrawal::id).toList()))
                instanceof WithdrawalRules.Outcome.Done) {
            var bottles = Bottles.of(lines);
            context.log("%s keeps %s of %s after all.", notes.customer, bottles, notes);
            notes.announced = notes.announced.minus(bottles.among(notes.announced));
            notes.grant(context.invariants().waived(notes) - waivedBefore);
        }
    }

    private static void dispute(ActionContext context) {
        var account = context.shop().provider.accountOf(context.notes().id);
        long amount = account.captured - account.refunded;
        if (account.dispute == null && amount > 0) {
            context.log(
                    "%s disputes the payment of %s at the bank.",
                    context.notes().customer, context.notes());
            report(
                    context,
                    new Dispute(
                            context.notes().id.toString(),
                            DisputeStatus.OPEN,
                            amount,
                            "fraudulent",
                            null,
                            context.shop().now()));
        }
    }

    private static void decideDispute(ActionContext context) {
        var open = context.shop().provider.accountOf(context.notes().id).dispute;
        if (open != null && open.status() == DisputeStatus.OPEN) {
            var decision = context.chance(50) ? DisputeStatus.LOST : DisputeStatus.CLOSED;
            context.log(
                    "The bank decides the dispute of %s for the %s.",
                    context.notes(), decision == DisputeStatus.LOST ? "customer" : "shop");
            report(
                    context,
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
    private static void report(ActionContext context, Dispute dispute) {
        var shop = context.shop();
        var id = context.notes().id;
        shop.provider.accountOf(id).dispute = dispute;
        shop.run(shop.orders.change(id, it -> it.disputes().update(List.of(dispute))));
        shop.orders.pollRefundsOf(id);
    }
}
