package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ReturnReason;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.rules.OfferRules;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Staff who try every call that could move a ballot's bottles to another customer. The shop may
/// refuse a call or publish it, and the [BallotLaws] accept nothing else. The [SaleWorld] adds
/// write-offs, sales at the counter, cancellations, and orders from the shelf.
record SteeringStaff(Random random, SimulatedSale sale, SimulatedOrders orders, BallotLaws laws) {

    private static final String NAME = "support";
    private static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, null);

    Following act() {
        return switch (random.nextInt(15)) {
            case 0, 1, 2 -> changeTheTerms();
            case 3 -> sale.command(OfferRules::close);
            case 4 -> sale.command(random.nextBoolean() ? OfferRules::open : it -> it.delete(NAME));
            case 5, 6 -> {
                orders.changeReservationWindow(Duration.ofSeconds(5 + random.nextInt(100)));
                yield Following.nothing();
            }
            case 7 -> withAny(List.copyOf(sale.ballot.entries.values()), this::excludeOrReadmit);
            case 8 -> withAny(List.copyOf(sale.ballot.entries.values()), this::deleteTheAccount);
            case 9 -> changeAnOrder((it, _) -> it.cancel(BY_STAFF));
            case 10 -> changeAnOrder((it, unit) -> it.adjustments().cancel(unit, BY_STAFF));
            case 11, 12 -> changeAnOrder(this::refund);
            case 13 -> withAny(sale.orders(), this::blockTheWinner);
            default ->
                    changeAnOrder((it, _) ->
                            it.deadlines().extendTo(orders.now().plusSeconds(random.nextInt(90))));
        };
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
        var window = it.paymentWindow() == null ? orders.reservationWindow() : it.paymentWindow();
        var ballot = BallotTerms.of(sale.offer());
        var end = it.endsAt().plusSeconds(by * 15L);
        return new SalePlan(
                it.name(),
                it.productId(),
                term == 0 ? Math.max(1, it.quantity() + by) : it.quantity(),
                it.price(),
                it.startsAt(),
                // `BallotForm` refuses an end before the draw.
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
        if ((entry.excluded() ? rules.whyNoReadmissions() : rules.whyNoExclusions()).isEmpty()) {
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
            laws.staffHaveBlocked(order);
        }
        return Following.nothing();
    }

    private Following deleteTheAccount(BallotEntry entry) {
        sale.ballot.former.add(entry.customerId());
        var following = Following.nothing();
        sale.orders().stream()
                .filter(it -> it.customerId().equals(entry.customerId()))
                .forEach(order -> following.and(change(order, (it, _) -> it.customerLeft())));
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
                                random.nextBoolean() ? ReturnReason.CHANGED_MIND : null));
    }

    private Following changeAnOrder(BiConsumer<LockedOrder, List<OrderLine>> call) {
        var live = sale.orders().stream().filter(it -> !it.status().isEnded()).toList();
        return withAny(live, order -> change(order, call));
    }

    /// Tells the laws which wines the call has taken from the order.
    ///
    /// @param call the action, which receives the order and one of its units
    private Following change(Order before, BiConsumer<LockedOrder, List<OrderLine>> call) {
        var lines = before.status().isEnded() ? List.<LineItem>of() : before.linesLeft();
        return withAny(
                lines,
                chosen -> {
                    var following =
                            orders.change(
                                    before.id(),
                                    it ->
                                            call.accept(
                                                    it,
                                                    List.of(new OrderLine(chosen.productId(), 1))));
                    var after = orders.get(before.id());
                    boolean isCancelled =
                            after.status().isEnded()
                                    || (before.cancellation() == null
                                            && after.cancellation() != null);
                    lines.stream()
                            .filter(it ->
                                    isCancelled
                                            || sale.item(before.itemOf(it)).lineOf(after).quantity()
                                                    < it.quantity())
                            .forEach(it -> laws.staffHaveTakenFrom(before, it));
                    return following;
                });
    }

    private <T> Following withAny(List<T> candidates, Function<T, Following> call) {
        return candidates.isEmpty()
                ? Following.nothing()
                : call.apply(candidates.get(random.nextInt(candidates.size())));
    }
}
