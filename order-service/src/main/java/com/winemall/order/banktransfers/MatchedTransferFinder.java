package com.winemall.order.banktransfers;

import static java.util.Objects.requireNonNull;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.MatchedTransferLookup;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.storage.OrderRepository;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.springframework.stereotype.Component;

/// A transfer that is matched to an expired order also counts for the order that reinstates it. One
/// that only the order's own customer has uploaded does not count, because it may be forged.
@Component
class MatchedTransferFinder implements MatchedTransferLookup {

    private final BankTransferRepository transfers;
    private final OrderRepository orders;

    MatchedTransferFinder(BankTransferRepository transfers, OrderRepository orders) {
        this.transfers = transfers;
        this.orders = orders;
    }

    @Override
    public Map<OrderId, Long> withUndecidedTransfer(Collection<Order> candidates) {
        Map<OrderId, Order> byId = new HashMap<>();
        Map<OrderId, OrderId> successors = new HashMap<>();
        for (var order : candidates) {
            byId.put(order.id(), order);
            var predecessor = order.placement().reinstates();
            if (predecessor != null) {
                successors.put(predecessor, order.id());
            }
        }
        Map<OrderId, Long> found = new HashMap<>();
        for (var transfer : transfers.matchedTo(byId.keySet())) {
            var order = requireNonNull(byId.get(requireNonNull(transfer.match()).orderId()));
            if (!order.customerId().equals(transfer.upload().onlyBy())) {
                found.merge(order.id(), transfer.line().amount(), Long::sum);
            }
        }
        if (!successors.isEmpty()) {
            withUndecidedTransfer(orders.findAll(successors.keySet()))
                    .forEach((id, amount) ->
                            found.merge(requireNonNull(successors.get(id)), amount, Long::sum));
        }
        return found;
    }
}
