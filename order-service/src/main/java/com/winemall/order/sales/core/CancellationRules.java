package com.winemall.order.sales.core;

import com.winemall.contracts.order.QueueEvent.SaleCalledOff;
import java.util.List;
import java.util.Optional;

/// Calls a sale off, or deletes one that was planned by mistake.
public record CancellationRules(LockedSale sale) {

    private static final int ORDERS_PER_STEP = 100;
    private static final int CUSTOMERS_PER_STEP = 500;

    /// Closes the sale, and lets the timer cancel its orders and tell its customers. All its units
    /// go back to the stock. A repeated cancellation keeps the first message, cancels what can be
    /// cancelled by then, and tells no customer twice.
    public void cancel(String message) {
        sale.cancellation =
                sale.cancellation == null
                        ? new SaleCancellation(message, sale.now, null, 0, sale.now)
                        : sale.cancellation.after(List.of(), sale.now);
        if (!sale.hasReturnedUnits()) {
            sale.leftover = Leftover.FOR_SALE;
        }
        sale.close();
        sale.closing().reconsiderKeptUnits();
    }

    /// Refunds and stock follow as for any cancelled order.
    SaleCancellation nextStepOf(SaleCancellation running) {
        var later = sale.now.plus(sale.times.returnInterval());
        var orders = sale.records.cancellableOrders(ORDERS_PER_STEP);
        sale.effects.cancelledOrders().addAll(orders);
        if (sale.status == SaleStatus.CLOSING) {
            // Admissions may still become orders, for as long as Redis is down.
            return running.after(List.of(), orders.isEmpty() ? later : sale.now);
        }
        var customers = sale.records.participants(running.toldUntil(), CUSTOMERS_PER_STEP);
        for (var customer : customers) {
            sale.effects
                    .notices()
                    .add(
                            new SaleCalledOff(
                                    sale.id,
                                    customer,
                                    0,
                                    sale.plan.name(),
                                    running.message(),
                                    running.requestedAt(),
                                    sale.wine));
        }
        if (!orders.isEmpty() || !customers.isEmpty()) {
            return running.after(customers, sale.now);
        }
        // An order that is being paid is cancelled when its payment has ended.
        return running.after(customers, sale.records.orderCounts().open() > 0 ? later : null);
    }

    /// Hides a sale that was planned by mistake (ADR 50), and returns its units to the stock.
    ///
    /// @param staff the name of the operator
    public Optional<Refusal> delete(String staff) {
        if (sale.records.hasCustomers()) {
            return Optional.of(new Refusal.HasCustomers());
        }
        if (sale.records.isTransferTarget()) {
            return Optional.of(new Refusal.IsTransferTarget());
        }
        if (sale.cancellation != null && !sale.cancellation.isFinished()) {
            // Its customers have yet to be told.
            return Optional.of(new Refusal.StillOpen());
        }
        var refusal = sale.admission.withdraw(staff);
        if (refusal.isEmpty()) {
            sale.deletedAt = sale.now;
            if (!sale.hasReturnedUnits()) {
                sale.leftover = Leftover.FOR_SALE;
                sale.closing().returnUnits();
            }
        }
        return refusal;
    }
}
