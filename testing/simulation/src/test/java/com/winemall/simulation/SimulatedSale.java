package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.rules.LockedBallot;
import com.winemall.order.sales.core.rules.LockedOffer;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.rules.OfferRules;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.order.sales.core.shares.LockedShares;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables and the polling job of one offer, around the real [LockedOffer] and [LockedShare].
/// They are in the database of the [SimulatedOrders].
final class SimulatedSale implements SimulatedService {

    /// Small pages give each step of a ballot several transactions.
    private static final LockedBallot.PageSizes PAGES = new LockedBallot.PageSizes(4, 3, 2, 2);

    private static final int BALLOT_STEPS_PER_TICK = 3;

    final SimulatedBallot ballot =
            new SimulatedBallot(lot -> item(lot.itemId()).wonOrder(lot.orderId()));
    final SimulatedPool pool;

    private final Network network;
    private final SimulatedOrders orders;
    private final SimulatedStock stock;
    private final Runnable observer;
    private final List<SaleNotice> notices = new ArrayList<>();
    private final List<SimulatedItem> items;
    private int ids;

    /// @param observer a hook that runs after each transaction
    SimulatedSale(
            Network network,
            SimulatedOrders orders,
            SimulatedStock stock,
            Offer planned,
            Runnable observer) {
        this.network = network;
        this.orders = orders;
        this.stock = stock;
        this.items =
                planned.items().stream().map(it -> new SimulatedItem(orders, it, ballot)).toList();
        this.observer = observer;
        this.pool = new SimulatedPool(orders, this);
        if (current().isBallot()) {
            orders.triggers(order ->
                    ballot.hasOrderChanges |= current().id().equals(order.terms().saleId()));
        }
    }

    @Override
    public String name() {
        return "sale";
    }

    @Override
    public Following handle(Message message) {
        if (!(message instanceof AllotmentReply reply)) {
            return orders.handle(message);
        }
        return change(item(reply.saleId()), locked -> locked.allotment().apply(reply));
    }

    /// The real polling job goes on while something is due; this one takes a step for each item.
    Following tick() {
        var following = Following.nothing();
        for (int i = 0; i < items.size() && items.stream().anyMatch(this::isDue); i++) {
            following.and(changeOffer(LockedOffer::handleDue));
        }
        for (int i = 0; i < BALLOT_STEPS_PER_TICK && isBallotDue(); i++) {
            following.and(changeBallot(LockedBallot::handleDue));
        }
        return following;
    }

    boolean isBallotRunning() {
        return current().isBallot()
                && current().deletedAt() == null
                && ballot.progress().step() != Ballot.Step.DONE;
    }

    boolean isBallotDue() {
        return ballot.hasOrderChanges
                || isBallotRunning()
                        && !orders.now()
                                .isBefore(
                                        Objects.requireNonNullElse(
                                                ballot.progress().dueAt(),
                                                BallotTerms.of(offer()).listClosesAt()));
    }

    /// As `BallotJob`.
    Following changeBallot(Consumer<LockedBallot> rule) {
        return changeOffer(offer -> rule.accept(new LockedBallot(offer, PAGES, (_, hash) -> hash)));
    }

    /// As `EnterBallotHandler`.
    Following enterBallot(CustomerId customer, List<Integer> units, boolean acceptsFewer) {
        var rejection = entryRules().checkEntry(units, _ -> 1);
        SaleActionChecker.enterBallot(entryRules(), rejection);
        if (rejection.isEmpty()) {
            var entry = BallotEntry.of(current().id(), customer, units, acceptsFewer);
            ballot.entries.put(entry.person(), entry);
            observer.run();
        }
        return Following.nothing();
    }

    Following withdrawFromBallot(CustomerId customer) {
        if (entryRules().checkOpen().isEmpty()) {
            ballot.cancelEntries(Set.of(customer));
            observer.run();
        }
        return Following.nothing();
    }

    /// Call it only after the result is published.
    BallotVerifier verifyBallot() {
        return new BallotVerifier(
                current().id().toString(), ballot.list, ballot.result, ballot.outcomes);
    }

    BallotEntryRules entryRules() {
        return new BallotEntryRules(offer(), ballot.progress(), orders.now());
    }

    private boolean isDue(SimulatedItem item) {
        var cancellation = item.current().cancellation();
        return Stream.of(item.current().dueAt(), cancellation == null ? null : cancellation.dueAt())
                .anyMatch(it -> it != null && !it.isAfter(orders.now()));
    }

    /// Applies a rule to each item, in one transaction.
    Following change(Consumer<LockedSale> rule) {
        return changeOffer(offer -> offer.items().forEach(rule));
    }

    /// As `SaleChangeService.change`.
    Following change(SimulatedItem item, Consumer<LockedSale> rule) {
        return changeOffer(offer -> rule.accept(offer.item(item.id())));
    }

    /// As `SaleChangeService.changeOffer`.
    Following changeOffer(Consumer<LockedOffer> rule) {
        var offer = new LockedOffer(offer(), this::item, context());
        rule.accept(offer);
        return commit(offer);
    }

    /// As `RunSaleHandler`, which rolls back after a rejection.
    Following command(Function<OfferRules, Optional<SaleRejection>> rule) {
        var offer = new LockedOffer(offer(), this::item, context());
        return rule.apply(offer.rules()).isPresent() ? Following.nothing() : commit(offer);
    }

    private Following commit(LockedOffer offer) {
        var following = Following.nothing();
        offer.finish();
        for (var locked : offer.items()) {
            var after = locked.current();
            if (after.status() != locked.stored().status()) {
                network.log(
                        "item",
                        after.item().position(),
                        locked.stored().status(),
                        "→",
                        after.status());
            }
            item(after.id()).store(after);
            locked.allotment().promise().ifPresent(locked.effects().commands()::add);
            locked.effects()
                    .cancelledOrders()
                    .forEach(id -> following.and(orders.change(id, locked.cancelling()::applyTo)));
        }
        return following.and(store(it -> offer.item(it.id()).effects()));
    }

    /// As `SaleChangeService.changeShare`.
    Following changeShare(CustomerId customer, Consumer<LockedShare> rule) {
        var locked = new LockedShares(offer(), id -> item(id).balancesOf(customer), context());
        rule.accept(locked.of(customer));
        return store(locked::effectsOf);
    }

    private SaleContext context() {
        return new SaleContext(
                orders.now(),
                () -> new UUID(current().isRelease() ? 4 : current().isBallot() ? 11 : 8, ++ids),
                orders.times(),
                pool,
                requestedOrders ->
                        requestedOrders.stream()
                                .collect(Collectors.toMap(Order::id, it -> it.bill().units())),
                _ -> 1,
                orders.closedDays(),
                orders.unattendedPaymentWindow());
    }

    private Following store(Function<Sale, SaleEffects> effects) {
        var following = Following.nothing();
        items.forEach(item -> following.and(store(item, effects.apply(item.current()))));
        observer.run();
        return following;
    }

    private Following store(SimulatedItem item, SaleEffects effects) {
        var sale = item.current();
        item.store(effects);
        notices.addAll(effects.notices());
        effects.log().forEach(entry -> network.log("item", sale.item().position(), entry));
        var following = Following.nothing();
        effects.placedOrders().forEach(order -> following.and(orders.place(order)));
        effects.commands().forEach(command -> following.throughOutbox(stock, command));
        return following;
    }

    List<SimulatedItem> items() {
        return items;
    }

    SimulatedItem item(SaleId id) {
        return items.stream().filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    boolean has(SaleId item) {
        return items.stream().anyMatch(it -> it.id().equals(item));
    }

    Offer offer() {
        return new Offer(items.stream().map(SimulatedItem::current).toList());
    }

    /// Returns the first item, which has the offer's id and its shared terms.
    Sale current() {
        return items.getFirst().current();
    }

    List<Order> orders() {
        return orders.all().stream()
                .filter(it -> current().id().equals(it.terms().saleId()))
                .toList();
    }

    List<SaleNotice> notices() {
        return notices;
    }
}
