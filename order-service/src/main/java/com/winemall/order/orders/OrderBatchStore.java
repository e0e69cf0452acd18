package com.winemall.order.orders;

import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.storage.OrderRepository.Locked;
import com.winemall.order.shop.DataLossShippingGate;
import org.springframework.stereotype.Component;

/// Reads and writes the tables of a batch: its orders, and the rows that belong to them.
@Component
class OrderBatchStore {

    private final OrderRepository orders;

    private final OrderChildRepository<Adjustment> adjustments;
    private final OrderChildRepository<Refund> refunds;
    private final OrderChildRepository<OrderDispute> disputes;
    private final OrderChildRepository<Withdrawal> withdrawals;
    private final OrderChildRepository<DuplicatePayment> duplicatePayments;

    OrderBatchStore(
            OrderRepository orders,
            OrderChildRepository<Adjustment> adjustments,
            OrderChildRepository<Refund> refunds,
            OrderChildRepository<OrderDispute> disputes,
            OrderChildRepository<Withdrawal> withdrawals,
            OrderChildRepository<DuplicatePayment> duplicatePayments) {
        this.orders = orders;

        this.adjustments = adjustments;
        this.refunds = refunds;
        this.disputes = disputes;
        this.withdrawals = withdrawals;
        this.duplicatePayments = duplicatePayments;
    }

    OrderBatch.Sources sources(
            Locked locked,
            ShopCalendar calendar,
            DataLossShippingGate shippingGate,
            MatchedTransferLookup transfers) {
        return new OrderBatch.Sources(
                locked.payments(),
                adjustments,
                refunds,
                disputes,
                withdrawals,
                duplicatePayments,
                orders::lockBoxes,
                orders::replacementsOf,
                orders::findAll,
                calendar::closedDays,
                calendar.publicHolidays(),
                shippingGate::isShippingStopped,
                transfers::withUndecidedTransfer);
    }

    void store(OrderBatch batch) {
        orders.insert(batch.placedOrders());
        orders.update(batch.changedOrders(), batch.changedPayments());

        adjustments.store(batch.changedAdjustments());
        refunds.store(batch.changedRefunds());
        orders.addLedgerEntries(batch.refundLedgerEntries());
        disputes.store(batch.changedDisputes());
        withdrawals.store(batch.changedWithdrawals());
        duplicatePayments.store(batch.duplicatePayments());
    }
}
