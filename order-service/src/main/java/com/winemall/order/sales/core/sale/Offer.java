package com.winemall.order.sales.core.sale;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The wines that are sold together, on one page and in one order. Each is a [Sale] of its own, and
/// all have the same kind, name, times and safeguards (ADR 55).
///
/// @param items the items, in the order set by the merchant
public record Offer(List<Sale> items) {

    public static final int ITEMS_MAX = 12;

    public Offer {
        items = items.stream().sorted(Comparator.comparingInt(it -> it.item().position())).toList();
    }

    /// Groups items into their offers, in the order in which these first occur.
    public static List<Offer> of(List<Sale> items) {
        var offers = new LinkedHashMap<SaleId, List<Sale>>();
        items.forEach(
                it -> offers.computeIfAbsent(it.item().offerId(), _ -> new ArrayList<>()).add(it));
        return offers.values().stream().map(Offer::new).toList();
    }

    /// Returns the rejection for a customer who is not on the list of an allocation. Before the
    /// offers are sent, all customers get the same one, so it does not reveal who is on the list.
    public SaleRejection rejectionWithoutShare(Instant now) {
        var plan = first().plan();
        return items.stream().allMatch(it -> it.offers().sentAt() == null)
                        && now.isBefore(plan.endsAt())
                ? new SaleRejection.NotOpen(plan.startsAt())
                : new SaleRejection.NoShare();
    }

    public SaleId id() {
        return first().id();
    }

    /// Returns the item from which the offer has its id, and its shared terms are read.
    public Sale first() {
        return items.getFirst();
    }

    public List<ProductId> wines() {
        return items.stream().map(it -> it.plan().productId()).toList();
    }

    public Optional<Sale> item(ProductId wine) {
        return items.stream().filter(it -> it.plan().productId().equals(wine)).findAny();
    }

    public Sale itemAt(int position) {
        return items.stream()
                .filter(it -> it.item().position() == position)
                .findAny()
                .orElseThrow();
    }

    public Sale item(SaleId id) {
        return items.stream().filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    /// Returns the item whose status stands for the offer: an open one, or else one that has not
    /// ended, or else one that was not cancelled.
    public Sale leading() {
        return Collections.min(
                items,
                Comparator.comparing((Sale it) -> it.status() != SaleStatus.OPEN)
                        .thenComparing(it -> it.status().isOver())
                        .thenComparing(it -> it.cancellation() != null));
    }

    /// Returns the items that were cancelled last and together, or none unless all are cancelled.
    public List<Sale> cancelledLast() {
        var byTime = new TreeMap<Instant, List<Sale>>();
        for (var item : items) {
            var cancellation = item.cancellation();
            if (cancellation == null) {
                return List.of();
            }
            byTime.computeIfAbsent(cancellation.requestedAt(), _ -> new ArrayList<>()).add(item);
        }
        return byTime.sequencedValues().getLast();
    }

    /// Returns the merchant's last cancellation message if all items were cancelled, and otherwise
    /// null.
    public @Nullable String cancellationMessage() {
        var last = cancelledLast();
        return last.isEmpty() ? null : last.getFirst().cancellationMessage();
    }

    /// Returns whether this is what remains of a wine that was taken out of a planned offer.
    public boolean isRemovedItem() {
        return first().item().position() > 0;
    }
}
