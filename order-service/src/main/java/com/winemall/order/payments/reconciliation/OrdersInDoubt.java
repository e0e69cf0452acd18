package com.winemall.order.payments.reconciliation;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.Orders;
import com.winemall.order.payments.PaymentRefunds;
import java.util.HashSet;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Keeps the orders on hold that differ from the provider's ledger, or that the audit names.
@Component
@Transactional
class OrdersInDoubt {

    private final Orders orders;
    private final OrderBatches batches;
    private final PaymentDifferences differences;
    private final PaymentRefunds refunds;

    OrdersInDoubt(
            Orders orders,
            OrderBatches batches,
            PaymentDifferences differences,
            PaymentRefunds refunds) {
        this.orders = orders;
        this.batches = batches;
        this.differences = differences;
        this.refunds = refunds;
    }

    /// Does not wait for the audit, so it also protects a shop whose order-orchestrator is down.
    public void holdThoseThatDiffer() {
        batches.changeAll(
                differences.open(),
                batch -> batch.all().forEach(it -> it.repairs().setInDoubt(true)));
    }

    /// Applies the state of the audit. All other orders are released, and their refunds go on.
    ///
    /// @param named the orders that open findings hold; those that do not exist are ignored
    /// @param accepted the orders whose differences from the ledger are acknowledged
    public void replace(Set<OrderId> named, Set<OrderId> accepted) {
        differences.setAcknowledged(accepted);
        Set<OrderId> held = new HashSet<>(named);
        held.addAll(differences.open());
        Set<OrderId> concerned = new HashSet<>(orders.inDoubt());
        concerned.addAll(held);
        batches.changeAll(
                concerned,
                batch ->
                        batch.all()
                                .forEach(it ->
                                        it.repairs().setInDoubt(held.contains(it.order().id()))));
        concerned.stream().filter(it -> !held.contains(it)).forEach(refunds::lookNow);
    }
}
