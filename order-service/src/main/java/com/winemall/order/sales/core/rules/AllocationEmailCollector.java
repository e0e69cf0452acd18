package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.OfferedShare;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Collects the notices of an allocation's items in one transaction, so that a customer gets one
/// email about all wines.
final class AllocationEmailCollector {

    private final LockedOffer offer;
    private final Set<CustomerId> offered = new LinkedHashSet<>();
    private final Set<CustomerId> revoked = new LinkedHashSet<>();
    private boolean areOffersDue;
    private boolean isReminderDue;

    AllocationEmailCollector(LockedOffer offer) {
        this.offer = offer;
    }

    void offer(CustomerId customer) {
        offered.add(customer);
    }

    void revoke(CustomerId customer) {
        revoked.add(customer);
    }

    /// Lets the other items send their offers in this transaction, too.
    void offerAllWines() {
        areOffersDue = true;
    }

    void remind() {
        isReminderDue = true;
    }

    /// Adds the emails to the effects of the first item. They describe the list as it is now.
    void write() {
        if (areOffersDue) {
            offer.items().forEach(it -> it.list().sendFirstOffers());
        }
        revoked.forEach(this::writeRevocation);
        offered.forEach(this::writeOffer);
        if (isReminderDue) {
            offer.items().stream()
                    .flatMap(it -> it.list().undecided())
                    .distinct()
                    .forEach(this::writeReminder);
        }
    }

    private void writeRevocation(CustomerId customer) {
        var first = offer.first();
        var wine = offer.items().size() == 1 ? first.wine : null;
        addNotice(ticket ->
                new SaleNotice.AllocationWithdrawn(
                        first.id, customer, ticket, first.plan.name(), first.now, wine));
    }

    private void writeOffer(CustomerId customer) {
        var items = offeredTo(customer);
        if (items.isEmpty()) {
            return;
        }
        var plan = items.getFirst().plan;
        addNotice(ticket ->
                new SaleNotice.AllocationOffered(
                        offer.first().id,
                        customer,
                        ticket,
                        plan.name(),
                        shares(items, customer),
                        minimum(items, customer),
                        plan.endsAt(),
                        offer.first().now,
                        plan.message()));
    }

    /// A customer who has taken a part of any share has decided.
    private void writeReminder(CustomerId customer) {
        var items = offeredTo(customer).stream().filter(it -> quantity(it, customer) > 0).toList();
        if (items.stream()
                .anyMatch(
                        it -> it.list().balances().remaining(customer) < quantity(it, customer))) {
            return;
        }
        items.forEach(it -> it.list().reminded(customer, quantity(it, customer)));
        var plan = items.getFirst().plan;
        addNotice(ticket ->
                new SaleNotice.AllocationEnding(
                        offer.first().id,
                        customer,
                        ticket,
                        plan.name(),
                        shares(items, customer),
                        minimum(items, customer),
                        plan.endsAt(),
                        offer.first().now));
    }

    private List<LockedSale> offeredTo(CustomerId customer) {
        return offer.items().stream()
                .filter(it -> it.list().areOffersSent() && it.list().balances().isListed(customer))
                .toList();
    }

    private static List<OfferedShare> shares(List<LockedSale> items, CustomerId customer) {
        return items.stream()
                .map(it ->
                        new OfferedShare(
                                it.plan.productId(),
                                it.wine,
                                quantity(it, customer),
                                Objects.requireNonNull(it.plan.price()),
                                aboveOne(packSize(it)),
                                it.unitMl))
                .toList();
    }

    /// As in `LockedShare`, the minimum yields to a small share, but not to earlier orders.
    private static @Nullable Integer minimum(List<LockedSale> items, CustomerId customer) {
        int offered = items.stream().mapToInt(it -> quantity(it, customer) * packSize(it)).sum();
        return aboveOne(Math.min(items.getFirst().plan.minimumBottles(), offered));
    }

    private static int quantity(LockedSale item, CustomerId customer) {
        return Objects.requireNonNull(item.list().balances().shareOf(customer)).quantity();
    }

    private static int packSize(LockedSale item) {
        return item.context.packSizes().applyAsInt(item.plan.productId());
    }

    private static @Nullable Integer aboveOne(int bottles) {
        return bottles > 1 ? bottles : null;
    }

    /// @param notice the notice factory, which receives a ticket number unique within the offer
    void addNotice(LongFunction<SaleNotice> notice) {
        var first = offer.first();
        first.offers = first.offers.withNextTicket();
        first.effects.notices().add(notice.apply(first.offers.ticket()));
    }
}
