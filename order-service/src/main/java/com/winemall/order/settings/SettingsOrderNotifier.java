package com.winemall.order.settings;

import com.winemall.contracts.order.TransferAccount;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import java.util.List;
import org.springframework.stereotype.Component;

/// Notifies the customers whose open orders a change of the settings affects.
@Component
class SettingsOrderNotifier {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;

    SettingsOrderNotifier(OrderRepository orders, OrderChangeService orderChanges) {
        this.orders = orders;
        this.orderChanges = orderChanges;
    }

    void notifyOfBankAccountChange(TransferAccount account) {
        orderChanges.changeAll(
                orders.awaitingTransfer(),
                batch -> batch.all().forEach(it -> it.paymentRequest().accountChanged(account)));
    }

    void notifyOfMovedStores(List<PickupStore> moved) {
        var waiting =
                orders.awaitingPickupIn(moved.stream().map(it -> new StoreId(it.id())).toList());
        if (!waiting.isEmpty()) {
            orderChanges.changeAll(
                    waiting,
                    batch -> batch.all().forEach(it -> moved.forEach(it.pickup()::storeRelocated)));
        }
    }
}
