package com.winemall.order.sales.core.rules;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// All items of an offer in the transaction that has locked them. The caller stores each of them.
public final class LockedOffer {

    final AllocationEmailCollector listEmails = new AllocationEmailCollector(this);

    private final Function<SaleId, SaleRecordRepository> records;
    private List<LockedSale> items;
    private List<LockedSale> removed = List.of();

    public LockedOffer(
            Offer stored, Function<SaleId, SaleRecordRepository> records, SaleContext context) {
        this.records = records;
        items =
                stored.items().stream()
                        .map(it -> new LockedSale(this, it, records.apply(it.id()), context))
                        .toList();
    }

    /// Returns the items in the merchant's order.
    public List<LockedSale> items() {
        return items;
    }

    /// Returns the items to store, which include those that a new plan has removed.
    public List<LockedSale> toStore() {
        return Stream.concat(removed.stream(), items.stream()).toList();
    }

    public OfferRules rules() {
        return new OfferRules(this);
    }

    LockedSale newItem(Sale planned) {
        return new LockedSale(this, planned, records.apply(planned.id()), first().context);
    }

    /// @return the items that are removed
    List<LockedSale> retainOnly(List<LockedSale> next) {
        removed = items.stream().filter(it -> !next.contains(it)).toList();
        items = List.copyOf(next);
        return removed;
    }

    Optional<LockedSale> openItem() {
        return items.stream().filter(it -> it.status == SaleStatus.OPEN).findFirst();
    }

    /// Does what concerns all wines. Call it once, after the transaction's last rule.
    public void finish() {
        listEmails.write();
        // Entrants keep the time to pay that they were shown, whatever the shop's setting becomes.
        if (openItem().isPresent() && !first().stored().isAllocation()) {
            items.forEach(it -> it.plan = it.plan.orPayableWithin(it.context.timeToPay()));
        }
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
