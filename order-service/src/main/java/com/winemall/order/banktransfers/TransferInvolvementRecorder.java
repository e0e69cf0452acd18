package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderListRepository;
import com.winemall.order.orders.changes.StaffInvolvementRepository;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Only staff and API keys change transfers, so each stored change is their involvement in the
/// orders that the transfer is matched to or names (ADR 123). The upload already counts, so a match
/// that is later dropped or replaced has been recorded.
@Component
class TransferInvolvementRecorder {

    private final OrderListRepository list;
    private final StaffInvolvementRepository involvement;

    TransferInvolvementRecorder(OrderListRepository list, StaffInvolvementRepository involvement) {
        this.list = list;
        this.involvement = involvement;
    }

    void stored(Collection<BankTransfer> transfers) {
        Set<OrderId> orders = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        for (var transfer : transfers) {
            var match = transfer.match();
            if (match != null) {
                orders.add(match.orderId());
            }
            if (!transfer.orderNumbers().isEmpty()) {
                numbers.addAll(List.of(transfer.orderNumbers().split(" ")));
            }
        }
        if (!numbers.isEmpty()) {
            list.findIdsByIdOrNumber(numbers).values().forEach(orders::addAll);
        }
        involvement.addOrders(orders);
    }
}
