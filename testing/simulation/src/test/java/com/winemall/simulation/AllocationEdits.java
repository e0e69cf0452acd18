package com.winemall.simulation;

import static com.winemall.simulation.SaleWorld.require;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.rules.LockedOffer;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.rules.NewAllocationList;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The merchant's edits of an allocation, with the invariants that each must keep.
record AllocationEdits(String staff) {

    void changeTheList(LockedOffer offer, NewAllocationList list) {
        var before = offer.items().stream().map(it -> balances(it).shares()).toList();

        boolean isRejected = list.applyTo(offer, staff).isPresent();

        require(!isRejected || isUnchanged(offer), "a part of a rejected list was stored");
        for (int i = 0; i < before.size(); i++) {
            var item = offer.items().get(i);
            for (var share : before.get(i)) {
                var after = balances(item).shareOf(share.customerId());
                if (after != null && !after.removed()) {
                    keepsTheRequest(share, after);
                }
            }
        }
    }

    void assign(LockedSale item, CustomerId customer, int quantity) {
        var before = balances(item).shareOf(customer);
        var result = SaleActionChecker.grant(item, customer, quantity, staff);
        if (before != null && result instanceof AllocationOrderResult.Placed) {
            countsAgainstRequest(item, before, quantity);
        }
    }

    /// Uploads the list as it is downloaded, with the customers who only have an order, and
    /// sometimes with its rows in reverse.
    void saveTheListUnchanged(LockedOffer offer, boolean isReordered) {
        var lists = offer.items().stream().map(AllocationEdits::balances).toList();
        var rows = new LinkedHashMap<CustomerId, List<Integer>>();
        for (var item : offer.items()) {
            if (!item.current().status().isOver()) {
                for (var share : balances(item).shares()) {
                    var customer = share.customerId();
                    rows.put(customer, lists.stream().map(it -> shown(it, customer)).toList());
                }
            }
        }
        var listed = lists.stream().map(AllocationEdits::listed).toList();

        new NewAllocationList(isReordered ? rows.reversed() : rows).applyTo(offer, staff);

        require(
                listed.equals(lists.stream().map(AllocationEdits::listed).toList()),
                "saving an unchanged list has changed " + listed);
    }

    /// A new list neither loses a request nor adds to it. It fulfils it as far as the share exceeds
    /// the one that the customer had when asking.
    private static void keepsTheRequest(Share before, Share after) {
        int asked = before.requested() + before.requestedInShare();
        int above = Math.max(0, after.quantity() - before.requestedBeyond());
        require(after.requested() == Math.max(0, asked - above), before + " became " + after);
    }

    /// A customer ends with no more than the share and the request, or than staff have given.
    private static void countsAgainstRequest(LockedSale item, Share before, int given) {
        var customer = before.customerId();
        int granted = balances(item).drawn(customer, Action.GRANTED);
        int open = balances(item).shareOf(customer).requested() - granted;
        require(
                open <= Math.max(0, before.requested() - granted - given),
                before + " was given " + given + ", and still requests " + open);
    }

    private static boolean isUnchanged(LockedOffer offer) {
        return offer.items().stream().allMatch(it -> it.effects().log().isEmpty());
    }

    /// Leaves out the positions, which a reordered list changes.
    private static Set<Share> listed(AllocationBalances list) {
        return list.shares().stream()
                .filter(it -> !it.removed())
                .map(it -> it.listed(0, it.quantity()))
                .collect(Collectors.toSet());
    }

    private static int shown(AllocationBalances list, CustomerId customer) {
        return list.isListed(customer)
                ? list.shareOf(customer).quantity()
                : list.ordered(customer, Action.TAKEN);
    }

    private static AllocationBalances balances(LockedSale item) {
        return item.list().balances();
    }
}
