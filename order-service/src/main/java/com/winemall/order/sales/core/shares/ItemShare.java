package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Sale;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// One customer's share of one wine.
record ItemShare(Sale item, CustomerId customer, AllocationBalances balances, Instant now) {

    boolean wasOffered() {
        return item.offers().sentAt() != null && balances.isListed(customer);
    }

    boolean isOpen() {
        return wasOffered() && item.offersShares(now);
    }

    Share share() {
        return Objects.requireNonNull(balances.shareOf(customer));
    }

    int remaining() {
        return isOpen() ? balances.remaining(customer) : 0;
    }

    /// Unlike [#remaining], this lacks the units of an ended order until they are back.
    int inAllotment() {
        return isOpen() ? share().quantity() - balances.drawn(customer, Action.TAKEN) : 0;
    }

    int unitsIn(Map<SaleId, Integer> quantities) {
        return quantities.getOrDefault(item.id(), 0);
    }

    Optional<AllocationOrder> last(Predicate<AllocationOrder> filter) {
        return balances.last(customer, filter);
    }
}
