package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleEffects;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// The shares of an allocation that one transaction has locked. Each rule sees what the rules
/// before it have done, and the effects of all are stored together.
public final class LockedShares {

    private final Offer offer;
    private final SaleContext context;
    private final Map<SaleId, AllocationChanges> lists = new HashMap<>();

    /// @param balances the lookup for an item's shares and orders, limited to the locked customers
    public LockedShares(
            Offer offer, Function<SaleId, AllocationBalances> balances, SaleContext context) {
        this.offer = offer;
        this.context = context;
        for (var item : offer.items()) {
            var itemBalances = balances.apply(item.id());
            lists.put(
                    item.id(),
                    new AllocationChanges(new SaleEffects(), context, () -> itemBalances));
        }
    }

    public LockedShare of(CustomerId customer) {
        return new LockedShare(offer, customer, this::listOf, context);
    }

    /// The log of an item may name an order that is among the effects of an earlier item.
    public SaleEffects effectsOf(Sale item) {
        return listOf(item).effects();
    }

    private AllocationChanges listOf(Sale item) {
        return Objects.requireNonNull(lists.get(item.id()));
    }
}
