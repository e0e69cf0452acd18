package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.shares.AllocationBalances;
import java.util.List;

/// A customer's allocation share, excluding ended orders.
///
/// @param quantity the units offered
/// @param taken the units ordered from the share
/// @param declined whether the customer declined the offer
/// @param requested the additional units requested, without those that staff have since added to
///   the share or granted manually
/// @param granted the requested units that were granted
/// @param grantedManually the units granted manually by staff
/// @param orders the customer's orders from the allocation
record ShareView(
        int quantity,
        int taken,
        boolean declined,
        int requested,
        int granted,
        int grantedManually,
        List<ShareOrder> orders) {

    static ShareView of(CustomerId customer, AllocationBalances balances) {
        var share = balances.shareOf(customer);
        if (share == null) {
            return new ShareView(0, 0, false, 0, 0, 0, List.of());
        }
        int taken = balances.ordered(customer, Action.TAKEN);
        return new ShareView(
                share.removed() ? taken : share.quantity(),
                taken,
                share.declined(),
                share.requested(),
                balances.ordered(customer, Action.GRANTED),
                balances.ordered(customer, Action.GRANTED_MANUALLY),
                balances.drawsOf(customer).stream()
                        .filter(it -> it.isLive() && it.quantity() > 0)
                        .map(ShareOrder::of)
                        .toList());
    }

    int paid() {
        return orders.stream().filter(ShareOrder::paid).mapToInt(ShareOrder::quantity).sum();
    }

    /// An order placed from an allocation.
    ///
    /// @param orderId the order ID
    /// @param quantity the number of units ordered
    /// @param paid whether the order is paid
    record ShareOrder(OrderId orderId, int quantity, boolean paid) {

        static ShareOrder of(AllocationOrder draw) {
            return new ShareOrder(
                    draw.orderId(), draw.quantity(), draw.state() == AllocationOrder.State.PAID);
        }
    }
}
