package com.winemall.order.sales.core.rules;

import com.winemall.contracts.order.SaleNotice;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;

/// The requests of an allocation get units round-robin, in the order of the merchant's list, so an
/// early request is no advantage. Units that come back from unpaid orders are dealt in the same
/// way, so a request may get several orders.
record RequestsInListOrder(LockedSale sale, AllocationRules list) implements GrantPolicy {

    @Override
    public boolean grant() {
        var dealt = list.balances().deal(list.free());
        dealt.forEach(list::grant);
        return list.awaitsOrders();
    }

    @Override
    public void end() {
        var balances = list.balances();
        for (var share : balances.shares()) {
            var customer = share.customerId();
            if (share.requested() > 0
                    && balances.last(customer, it -> it.action() != Action.TAKEN).isEmpty()) {
                list.emails()
                        .addNotice(ticket ->
                                new SaleNotice.AllocationRequestNotGranted(
                                        sale.offer.first().id,
                                        customer,
                                        ticket,
                                        sale.plan.name(),
                                        sale.now,
                                        sale.wine));
            }
        }
    }
}
