package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.order.orders.storage.ShortOrderRepository;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Keeps the paid orders on hold whose bottles were sold at the POS.
@Component
@Transactional
public class ShortageHandler {

    private final ShortOrderRepository shortOrders;
    private final OrderChangeService orderChanges;

    ShortageHandler(ShortOrderRepository shortOrders, OrderChangeService orderChanges) {
        this.shortOrders = shortOrders;
        this.orderChanges = orderChanges;
    }

    public void handle(List<ShortageChanged> reports) {
        Set<OrderId> concerned = new HashSet<>();
        reports.forEach(report -> concerned.addAll(shortOrders.store(report)));
        orderChanges.changeAll(
                concerned,
                batch -> {
                    // This is read under the locks of the orders, because another instance may have
                    // a report about another of their wines.
                    var shortOrderIds = shortOrders.all();
                    batch.all()
                            .forEach(it ->
                                    it.holds().setShort(shortOrderIds.contains(it.order().id())));
                });
    }
}
