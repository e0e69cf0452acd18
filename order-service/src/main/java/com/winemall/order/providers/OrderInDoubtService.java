package com.winemall.order.providers;

import com.winemall.audit.order.OrderFindings;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.DataLossShippingGate;
import java.util.HashSet;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Keeps the orders on hold that differ from the provider's ledger, or that the audit names.
@Component
@Transactional
class OrderInDoubtService {

    private final DataLossShippingGate shippingGate;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final PaymentDifferenceRepository differences;
    private final RefundRepository refunds;

    OrderInDoubtService(
            DataLossShippingGate shippingGate,
            OrderRepository orders,
            OrderChangeService orderChanges,
            PaymentDifferenceRepository differences,
            RefundRepository refunds) {
        this.shippingGate = shippingGate;
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.differences = differences;
        this.refunds = refunds;
    }

    /// Does not wait for the audit, so it also protects a shop whose order-orchestrator is down.
    public void holdOrdersWithDifferences() {
        orderChanges.changeAll(
                differences.open(),
                batch -> batch.all().forEach(it -> it.holds().setInDoubt(true)));
    }

    /// Applies the state of the audit. All other orders are released, and their refunds go on. The
    /// holds begin in the same commit in which the stop after a data loss ends. Orders that do not
    /// exist are ignored.
    public void replace(OrderFindings orderFindings) {
        shippingGate.recordAudit(orderFindings.audited());
        differences.setAcknowledged(orderFindings.accepted());
        Set<OrderId> held = new HashSet<>(orderFindings.held());
        held.addAll(differences.open());
        Set<OrderId> concerned = new HashSet<>(orders.inDoubt());
        concerned.addAll(held);
        orderChanges.changeAll(
                concerned,
                batch ->
                        batch.all()
                                .forEach(it ->
                                        it.holds().setInDoubt(held.contains(it.order().id()))));
        concerned.stream().filter(it -> !held.contains(it)).forEach(refunds::pollNow);
    }
}
