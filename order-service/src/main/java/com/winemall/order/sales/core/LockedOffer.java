package com.winemall.order.sales.core;

import com.winemall.contracts.SaleId;
import java.util.List;
import java.util.Comparator;
import java.util.function.Function;

/// All items of an offer in the transaction that has locked them. The caller stores each of them.
public final class LockedOffer {

    private final List<LockedSale> items;

    public LockedOffer(Offer stored, Function<SaleId, SaleRecords> records, SaleContext context) {
        items =
                stored.items().stream()
                        .map(it -> new LockedSale(this, it, records.apply(it.id()), context))
                        .toList();
    }

    /// Returns the items in the merchant's order.
    public List<LockedSale> items() {
        return items;
    }

    public LockedSale first() {
        return items.getFirst();
    }

    public LockedSale item(SaleId id) {
        return items.stream().filter(it -> it.id.equals(id)).findAny().orElseThrow();
    }

    /// Takes the step of the item that is due first. Another instance may have just taken it.
    public void handleDue() {
        items.stream()
                .filter(it -> !it.nextStepAt().isAfter(it.now))
                .min(Comparator.comparing(LockedSale::nextStepAt))
                .ifPresent(LockedSale::handleDue);
    }

    public Offer current() {
        return new Offer(items.stream().map(LockedSale::current).toList());
    }
}
