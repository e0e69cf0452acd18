package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.rules.OfferRules;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.simulation.SimulatedService.Following;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/// Staff and API keys that try every request that could move a ballot's bottles to another
/// customer. The shop may reject a request or publish it, and the [BallotInvariantChecker] accept
/// nothing else. The [SaleWorld] adds write-offs, sales at the POS, cancellations, and orders from
/// the shelf.
///
/// @param onVoid is notified of the units that the POS sells and voids
record SteeringStaff(
        Random random,
        Network network,
        SimulatedSale sale,
        SimulatedOrders orders,
        SimulatedStock stock,
        BallotInvariantChecker invariants,
        ObjIntConsumer<ProductId> onVoid) {

    private static final Caller USER = callerWith(Role.CUSTOMER, Role.SUPPORT);
    private static final Caller API_KEY = callerWith(Role.CELLAR);

    private static final String NAME = "support";
    private static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, null);

    Following act() {
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> changeTheTerms();
            case 3 -> sale.command(OfferRules::close);
            case 4 -> sale.command(random.nextBoolean() ? OfferRules::open : it -> it.delete(NAME));
            case 5, 6 -> {
                orders.changeUnattendedPaymentWindow(Duration.ofSeconds(5 + random.nextInt(100)));
                yield Following.nothing();
            }
            case 7 -> withAny(List.copyOf(sale.ballot.entries.values()), this::excludeOrReadmit);
            case 8 -> withAny(List.copyOf(sale.ballot.entries.values()), this::deleteTheAccount);
            case 9 -> changeAnOrder((it, _) -> it.cancel(BY_STAFF));
            case 10 -> changeAnOrder((it, unit) -> it.adjustments().cancel(unit, BY_STAFF));
            case 11, 12 -> changeAnOrder(this::refund);
            case 13 -> withAny(sale.orders(), this::blockTheWinner);
            case 14 -> withAny(List.copyOf(sale.ballot.entries.values()), this::changeTheAccount);
            default -> withAny(sale.items(), this::sellAndVoid);
        };
    }

    /// Tries to keep a winner from paying, without ending the order.
    Following obstructPayment(OrderId id) {
        var order = orders.get(id);
        if (order.status() != OrderStatus.NOTPAYED) {
            return Following.nothing();
        }
        return switch (random.nextInt(5)) {
            case 0, 1 -> uploadAStatement(order);
            case 2, 3 -> recordOneWon(order);
            default -> extendTheDeadline(order);
        };
    }

    private static Caller callerWith(Role... roles) {
        return new Caller(
                null, NAME, Set.of(roles), true, true, null, null, null, null, Set.of(), false);
    }

    private Following extendTheDeadline(Order order) {
        var later = orders.now().plusSeconds(random.nextInt(90));
        return orders.change(
                USER,
                order.id(),
                it -> {
                    if (it.extension().extendTo(later) instanceof ExtensionRules.Outcome.Extended) {
                        invariants.staffInvolvedIn(order, "a deadline");
                    }
                });
    }

    /// Removing a customer from a group can take a payment method away.
    private Following changeTheAccount(BallotEntry entry) {
        if (sale.ballot.progress().list() != null) {
            sale.ballot.changedByStaff.add(entry.customerId());
            invariants.staffHaveChanged(entry.customerId());
        }
        return Following.nothing();
    }

    private Following recordOneWon(Order order) {
        var caller = random.nextBoolean() ? USER : API_KEY;
        return chooseTransfer(order)
                .and(
                        orders.change(
                                caller,
                                order.id(),
                                it -> {
                                    if (record(it, 1)) {
                                        invariants.staffInvolvedIn(
                                                order,
                                                caller.equals(API_KEY) ? "an API key" : "an entry");
                                    }
                                }));
    }

    /// The winner has paid in time. Staff decide about the transfer later, often after the
    /// deadline.
    private Following uploadAStatement(Order order) {
        var following = chooseTransfer(order);
        if (orders.get(order.id()).offlinePayment() != null) {
            orders.matchTransfer(order.id());
            invariants.staffInvolvedIn(order, "a bank statement");
            var deadline = orders.get(order.id()).deadline().paymentDueAt();
            network.after(network.some(120_000), () -> decide(order.id(), deadline));
        }
        return following;
    }

    /// Retries the request until order-service has committed it.
    private void decide(OrderId id, Instant firstDeadline) {
        if (orders.withMatchedTransfer.contains(id)) {
            network.act(() -> {
                invariants.staffDecideAboutTransfer(orders.get(id), firstDeadline);
                orders.withMatchedTransfer.remove(id);
                boolean isDismissed = random.nextInt(3) > 0;
                return isDismissed
                        ? Following.nothing()
                        : orders.change(USER, id, it -> record(it, it.order().total()));
            });
            network.after(Duration.ofSeconds(1), () -> decide(id, firstDeadline));
        }
    }

    /// This is the customer's own request.
    private Following chooseTransfer(Order order) {
        var choice =
                new OfflinePaymentRules.Choice(
                        PaymentMethod.TRANSFER,
                        Duration.ofSeconds(30),
                        "123456",
                        null,
                        null,
                        null,
                        null);
        return orders.change(order.id(), it -> it.offlinePayment().choose(choice));
    }

    private boolean record(LockedOrder order, long amount) {
        var entry =
                new OfflinePaymentRules.NewEntry(
                        new UUID(9, random.nextLong()),
                        MoneyEntry.Kind.RECEIVED,
                        MoneyEntry.Means.TRANSFER,
                        amount,
                        NAME);
        return order.offlinePayment().record(entry, true) instanceof FulfilmentRules.Outcome.Done;
    }

    /// A void first undoes the units that were booked as found, so such a wine is left out.
    private Following sellAndVoid(SimulatedItem item) {
        var wine = item.wine();
        if (stock.onHand(wine) == 0 || stock.found(wine) > 0) {
            return Following.nothing();
        }
        int units = 1 + random.nextInt(stock.onHand(wine));
        onVoid.accept(wine, units);
        int before = stock.unitsOf(item.id());
        var following = stock.sellAtPos(wine, units);
        int sold = before - stock.unitsOf(item.id());
        following.and(stock.returnAtPos(wine, units));
        invariants.posHasVoided(sold, before - stock.unitsOf(item.id()));
        return following;
    }

    /// Changes one term of all wines, for better or for worse.
    private Following changeTheTerms() {
        int term = random.nextInt(4);
        int by = random.nextBoolean() ? 1 : -1;
        var plans =
                sale.items().stream().map(it -> changed(it.current().plan(), term, by)).toList();
        return sale.command(it -> it.replan(plans, _ -> Leftover.FOR_SALE, NAME));
    }

    private SalePlan changed(SalePlan it, int term, int by) {
        var window =
                it.paymentWindow() == null ? orders.unattendedPaymentWindow() : it.paymentWindow();
        var ballot = BallotTerms.of(sale.offer());
        var end = it.endsAt().plusSeconds(by * 15L);
        return new SalePlan(
                it.name(),
                it.productId(),
                term == 0 ? Math.max(1, it.quantity() + by) : it.quantity(),
                it.price(),
                it.startsAt(),
                // `BallotForm` rejects an end before the draw.
                term == 1 && end.isAfter(ballot.drawAt()) ? end : it.endsAt(),
                it.perCustomer(),
                it.hasWaitlist(),
                it.arrivalsPerSecond(),
                it.tiers(),
                term != 2
                        ? it.paymentWindow()
                        : by > 0 ? window.plusSeconds(10) : Duration.ofSeconds(5),
                it.safeguards(),
                it.message(),
                it.paymentMethods(),
                it.minimumBottles(),
                term == 3
                        ? new BallotTerms(
                                ballot.entriesUntil(),
                                ballot.listClosesAt(),
                                ballot.drawAt(),
                                2 + by,
                                ballot.beacon())
                        : ballot);
    }

    /// As `EnterBallotHandler`. The simulated review takes seconds, so the clock of this request is
    /// behind by the hour in which a customer can object.
    private Following excludeOrReadmit(BallotEntry entry) {
        var rules =
                new BallotEntryRules(
                        sale.offer(),
                        sale.ballot.progress(),
                        orders.now().minus(Duration.ofHours(1)));
        if ((entry.excluded() ? rules.checkReadmission() : rules.checkExclusion()).isEmpty()) {
            sale.ballot.entries.put(
                    entry.person(),
                    new BallotEntry(
                            entry.customerId(),
                            entry.person(),
                            entry.units(),
                            entry.acceptsFewer(),
                            entry.excluded()
                                    ? null
                                    : new BallotEntry.Exclusion("Related", orders.now())));
        }
        return Following.nothing();
    }

    private Following blockTheWinner(Order order) {
        if (order.status() == OrderStatus.NOTPAYED) {
            sale.ballot.blocked.add(order.customerId());
            invariants.staffHaveBlocked(order);
        }
        return Following.nothing();
    }

    private Following deleteTheAccount(BallotEntry entry) {
        sale.ballot.former.add(entry.customerId());
        var following = Following.nothing();
        sale.orders().stream()
                .filter(it -> it.customerId().equals(entry.customerId()))
                .forEach(order -> following.and(change(order, (it, _) -> it.customerDeleted())));
        return following;
    }

    /// Staff may also claim that the customer has asked for the refund.
    private void refund(LockedOrder order, List<OrderLine> unit) {
        order.adjustments()
                .refund(
                        new AdjustOrder(
                                unit,
                                null,
                                "Asked for",
                                null,
                                random.nextBoolean(),
                                new AmountFor.WholeOrder(),
                                false,
                                random.nextBoolean() ? WithdrawalReason.CHANGED_MIND : null));
    }

    private Following changeAnOrder(BiConsumer<LockedOrder, List<OrderLine>> call) {
        var live = sale.orders().stream().filter(it -> !it.status().isEnded()).toList();
        return withAny(live, order -> change(order, call));
    }

    /// Reports to the invariants which wines the call has taken from the order.
    ///
    /// @param call the action, which receives the order and one of its units
    private Following change(Order before, BiConsumer<LockedOrder, List<OrderLine>> call) {
        var lines =
                before.status().isEnded() ? List.<LineItem>of() : before.bill().remainingLines();
        return withAny(
                lines,
                chosen -> {
                    var following =
                            orders.change(
                                    USER,
                                    before.id(),
                                    it ->
                                            call.accept(
                                                    it,
                                                    List.of(new OrderLine(chosen.productId(), 1))));
                    var after = orders.get(before.id());
                    if (after.version() > before.version()) {
                        invariants.staffInvolvedIn(before, "a part of the order");
                    }
                    boolean isCancelled =
                            after.status().isEnded()
                                    || (before.progress().cancellation() == null
                                            && after.progress().cancellation() != null);
                    lines.stream()
                            .filter(it ->
                                    isCancelled
                                            || sale.item(before.placement().itemOf(it))
                                                            .lineOf(after)
                                                            .quantity()
                                                    < it.quantity())
                            .forEach(it -> invariants.staffHaveTakenFrom(before, it));
                    return following;
                });
    }

    private <T> Following withAny(List<T> candidates, Function<T, Following> call) {
        return candidates.isEmpty()
                ? Following.nothing()
                : call.apply(candidates.get(random.nextInt(candidates.size())));
    }
}
