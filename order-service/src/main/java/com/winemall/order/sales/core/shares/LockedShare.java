package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Changes one customer's share of an allocation if the [ShareRules] allow it, in the transaction
/// that has locked this share. The sale cannot change meanwhile, but other customers can take their
/// shares: the list has promised no unit twice, so no rule here depends on them.
public final class LockedShare {

    private final CustomerId customer;
    private final Function<Sale, AllocationChanges> lists;
    private final ShareRules rules;

    LockedShare(
            Offer offer,
            CustomerId customer,
            Function<Sale, AllocationChanges> lists,
            SaleContext context) {
        this.customer = customer;
        this.lists = lists;
        this.rules =
                new ShareRules(
                        offer,
                        customer,
                        it -> lists.apply(it).balances(),
                        context.packSizes(),
                        context.now());
    }

    public ShareRules rules() {
        return rules;
    }

    /// Places one order for units of the share, or for none of them. The customer can take those
    /// again that the order releases.
    ///
    /// @param quantities the non-zero quantities by item ID; never empty
    /// @param key a retry with the same key gets the same order
    /// @return the draw of the order's first line
    public AllocationOrderResult take(Map<SaleId, Integer> quantities, @Nullable String key) {
        Predicate<AllocationOrder> hasKey = it -> key != null && key.equals(it.requestKey());
        var existing = rules.anyDraw(hasKey);
        if (existing.isPresent()) {
            boolean isSame =
                    rules.parts().stream()
                            .allMatch(it ->
                                    it.last(hasKey).map(AllocationOrder::ordered).orElse(0)
                                            == it.unitsIn(quantities));
            return isSame
                    ? new AllocationOrderResult.Placed(existing.get())
                    : new AllocationOrderResult.Rejected(new SaleRejection.KeyReused());
        }
        var rejection = rules.checkOrder(quantities);
        if (rejection.isPresent()) {
            return new AllocationOrderResult.Rejected(rejection.get());
        }

        rules.open().forEach(it -> listOf(it).put(it.share().withDeclined(false)));
        var requested = rules.requested(quantities);
        var first = requested.getFirst();
        var order =
                listOf(first)
                        .place(
                                customer,
                                requested.stream()
                                        .map(it -> it.item().line(it.unitsIn(quantities)))
                                        .toList(),
                                first.item().terms(OrderOrigin.SHARE, WhenOutOfStock.CANCEL));
        List<AllocationOrder> draws = new ArrayList<>();
        for (var part : requested) {
            draws.add(
                    listOf(part).logDraw(Action.TAKEN, order, part.unitsIn(quantities), key, null));
        }
        return new AllocationOrderResult.Placed(draws.getFirst());
    }

    /// Declines all wines, which ends the reminders. The share stays the customer's until the end.
    public Optional<SaleRejection> decline() {
        rules.parts().forEach(this::markDeclined);
        return rules.checkDecline();
    }

    public Optional<SaleRejection> declineItem(SaleId item) {
        var part = rules.partOf(item);
        markDeclined(part);
        return rules.checkOffered(List.of(part));
    }

    private void markDeclined(ItemShare part) {
        if (part.isOpen() && !part.share().declined()) {
            listOf(part).put(part.share().withDeclined(true));
            listOf(part).log(Action.DECLINED, customer, part.remaining(), null);
        }
    }

    /// Requests units of one wine beyond the share.
    ///
    /// @param quantity the units requested; 0 withdraws the request
    public Optional<SaleRejection> request(SaleId item, int quantity) {
        var rejection =
                quantity > 0 ? rules.checkRequest(item) : rules.checkRequestWithdrawal(item);
        if (rejection.isEmpty()) {
            var part = rules.partOf(item);
            if (part.share().requested() != quantity) {
                listOf(part).log(Action.REQUESTED, customer, quantity, null);
            }
            listOf(part).put(part.share().requesting(quantity));
        }
        return rejection;
    }

    private AllocationChanges listOf(ItemShare part) {
        return lists.apply(part.item());
    }
}
