package com.winemall.order.sales.core.rules;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The merchant's commands to all items of an offer, which keep their shared terms equal (ADR 55).
/// An item can reject a command after an earlier one has changed, so the caller rolls back after a
/// rejection.
public record OfferRules(LockedOffer offer) {

    /// @param plans the plans for all items of the updated offer, in order
    /// @param leftover the function that supplies the leftover destination for an item whose wine
    ///   changes
    public Optional<SaleRejection> replan(
            List<SalePlan> plans, Function<SalePlan, Leftover> leftover, String staff) {
        if (!offer.current().wines().equals(plans.stream().map(SalePlan::productId).toList())) {
            var rejection = arrange(plans, leftover, staff);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        Function<LockedSale, SalePlan> next = it -> plans.get(it.item.position());
        var changing = running();
        for (var it : offer.items()) {
            if (!changing.contains(it)
                    && !next.apply(it).equals(next.apply(it).withWineOf(it.plan))) {
                return SaleRejection.wrongStatus("A wine that was cancelled cannot change");
            }
        }
        // A change that requests more units is applied again when they have arrived. Until then,
        // only an allocation takes over the other terms.
        var growing =
                changing.stream()
                        .filter(it -> it.status == SaleStatus.OPEN && !it.stored().isAllocation())
                        .filter(it -> next.apply(it).quantity() > it.plan.quantity())
                        .toList();
        var replanned = growing.isEmpty() ? changing : growing;
        return each(changing, it -> it.planning().checkChangeTo(next.apply(it)))
                .or(() -> each(replanned, it -> it.planning().replan(next.apply(it))));
    }

    /// Gives each plan an item. The first item stays, because the offer has its id; each other one
    /// stays with its wine, or exchanges it with the first. Earmarked units follow their wine.
    private Optional<SaleRejection> arrange(
            List<SalePlan> plans, Function<SalePlan, Leftover> leftover, String staff) {
        if (offer.items().stream().anyMatch(it -> it.status != SaleStatus.SCHEDULED)) {
            return SaleRejection.wrongStatus(
                    "The units are set aside, so the wine and the price stay");
        }
        var first = offer.first();
        var firstWine = plans.getFirst().productId();
        var partner = laterItemOf(firstWine);
        if (!sells(first, firstWine)) {
            // The HTTP API lets a release of one wine change it in any case.
            if ((offer.items().size() > 1 && first.records.isTargetRelease())
                    || partner.filter(it -> it.records.isTargetRelease()).isPresent()) {
                return Optional.of(new SaleRejection.IsTargetRelease());
            }
            if (hasList() && partner.isPresent()) {
                return SaleRejection.wrongStatus(
                        "Empty the list before another of its wines becomes the first one");
            }
            first.leftover = leftover.apply(plans.getFirst());
        }
        partner.ifPresent(this::swapWithFirst);
        List<LockedSale> arranged = new ArrayList<>(List.of(first));
        for (var plan : plans.subList(1, plans.size())) {
            var place = new Sale.Item(first.id, arranged.size());
            boolean wasFirst = sells(first, plan.productId());
            var sale =
                    (wasFirst ? partner : laterItemOf(plan.productId()))
                            .orElseGet(() -> add(place, plan, leftover.apply(plan)));
            if (wasFirst) {
                sale.leftover = leftover.apply(plan);
                swapWithFirst(sale);
            }
            sale.item = place;
            arranged.add(sale);
        }
        for (var removed : offer.retainOnly(arranged)) {
            // It becomes a deleted offer of its own, whose polling job returns its units. Its
            // position shows that it was never an offer to the outside.
            removed.item = new Sale.Item(removed.id, removed.item.position());
            var rejection = removed.cancelling().delete(staff);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }

    private Optional<LockedSale> laterItemOf(ProductId wine) {
        return offer.items().stream().skip(1).filter(it -> sells(it, wine)).findAny();
    }

    /// The first item's new plan follows, with the next version.
    private void swapWithFirst(LockedSale other) {
        var first = offer.first();
        first.swap =
                new EarmarkSwap(first.id, first.requests + 1, first.plan.productId(), other.id);
        other.swap = first.swap;
    }

    /// Shares belong to an item, so they do not follow a wine that moves to the first item.
    private boolean hasList() {
        return offer.first().stored().isAllocation()
                && offer.items().stream().anyMatch(it -> it.list().balances().listed() > 0);
    }

    private static boolean sells(LockedSale sale, ProductId wine) {
        return sale.plan.productId().equals(wine);
    }

    private LockedSale add(Sale.Item place, SalePlan plan, Leftover leftover) {
        var first = offer.first();
        var id = new SaleId(first.context.ids().get());
        var added =
                offer.newItem(
                        Sale.planned(id, place, first.stored().kind(), plan, leftover, first.now));
        added.admission.planned();
        return added;
    }

    public Optional<SaleRejection> open() {
        return each(running(), LockedSale::open);
    }

    public Optional<SaleRejection> close() {
        var rejection =
                offer.items().stream()
                        .flatMap(it -> it.admission.checkClose().stream())
                        .findFirst();
        if (rejection.isEmpty()) {
            var leading = running().getFirst();
            offer.items().forEach(LockedSale::close);
            shareTermsOf(leading);
        }
        return rejection;
    }

    public void cancel(String message) {
        var leading = running().getFirst();
        offer.items().forEach(it -> it.cancelling().cancel(message));
        shareTermsOf(leading);
    }

    /// Cancels one wine. The pool of a release closes with its last open item, so the items that
    /// are still waiting for their units end then, too.
    public void cancel(SaleId item, String message) {
        var sale = offer.item(item);
        boolean wasInPool = sale.stored().isRelease() && sale.status == SaleStatus.OPEN;
        sale.cancelling().cancel(message);
        if (wasInPool && offer.openItem().isEmpty()) {
            offer.items().stream().filter(it -> !it.isOver()).forEach(LockedSale::close);
        }
        shareTermsOf(offer.items().stream().filter(it -> !it.isOver()).findFirst().orElse(sale));
    }

    /// @param staff the name of the operator
    public Optional<SaleRejection> delete(String staff) {
        return each(offer.items(), it -> it.cancelling().delete(staff));
    }

    /// Returns the items that are not over, or all of them after the end of the offer.
    private List<LockedSale> running() {
        var running = offer.items().stream().filter(it -> !it.isOver()).toList();
        return running.isEmpty() ? offer.items() : running;
    }

    /// Stops at the first rejection.
    private Optional<SaleRejection> each(
            List<LockedSale> items, Function<LockedSale, Optional<SaleRejection>> rule) {
        for (var item : items) {
            var rejection = rule.apply(item);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        shareTermsOf(items.getFirst());
        return Optional.empty();
    }

    /// Items that have ended follow the others, because the offer's terms are read from its first.
    private void shareTermsOf(LockedSale leading) {
        for (var item : offer.items()) {
            if (item.status.isOver()) {
                item.plan = leading.plan.withWineOf(item.plan);
                item.opensAt = leading.opensAt;
            }
        }
    }
}
