package com.winemall.order.orders.offline;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.order.orders.core.rules.ReinstatementRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.StockClient;
import com.winemall.settings.CurrentSettings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reinstates a lapsed order, and waits a few seconds for the saga of its successor.
@Component
class ReinstateOrderHandler {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final OrderWatcherRegistry watchers;
    private final StockClient stock;
    private final CurrentSettings currentSettings;

    ReinstateOrderHandler(
            OrderRepository orders,
            OrderChangeService orderChanges,
            OrderWatcherRegistry watchers,
            StockClient stock,
            CurrentSettings currentSettings) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.watchers = watchers;
        this.stock = stock;
        this.currentSettings = currentSettings;
    }

    Outcome handle(Order lapsed, @Nullable NewEntry latePayment, Order.Staff by) {
        var forSale =
                stock.forSale(
                        lapsed.bill().remainingLines().stream().map(LineItem::productId).toList());
        var ledger = lapsed.offlinePayment();
        var within =
                currentSettings
                        .get()
                        .paymentMethods()
                        .timeFor(ledger == null ? PaymentMethod.TRANSFER : ledger.method());
        var outcome =
                orderChanges.change(
                        lapsed.id(),
                        it -> it.reinstatement().place(latePayment, by, within, forSale));
        if (outcome.orElseThrow() instanceof Outcome.Placed(var successor)) {
            return new Outcome.Placed(
                    isInProgress(successor)
                            ? watchers.awaitAndReload(successor, it -> !isInProgress(it))
                            : orders.find(successor.id()).orElseThrow());
        }
        return outcome.orElseThrow();
    }

    private static boolean isInProgress(Order order) {
        return order.status() == OrderStatus.PENDING || order.status() == OrderStatus.PAYING;
    }
}
