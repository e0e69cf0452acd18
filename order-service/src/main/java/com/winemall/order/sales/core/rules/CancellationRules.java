package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.SaleNotice.SaleCancelled;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleCancellation;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Cancels a sale, or deletes one that was planned by mistake.
public record CancellationRules(LockedSale sale) {

    private static final int ORDERS_PER_STEP = 100;
    private static final int CUSTOMERS_PER_STEP = 500;

    /// An order that cannot lose a line yet is selected again, which must not keep the polling job
    /// busy.
    private static final Duration STEP_PAUSE = Duration.ofSeconds(1);

    /// Closes the sale, and lets the polling job cancel its orders and notify its customers. All
    /// its units go back to the stock. A repeated cancellation keeps the first message, cancels
    /// what can be cancelled by then, and notifies no customer twice.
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

    /// Refunds and stock follow as for any cancelled or adjusted order.
    SaleCancellation nextStepOf(SaleCancellation running) {
        var later = sale.now.plus(SaleTimes.RETURN_INTERVAL);
        var orders = sale.records.cancellableOrders(ORDERS_PER_STEP);
        sale.effects.cancelledOrders().addAll(orders);
        var last = sale.offer.current().cancelledLast().stream().map(Sale::id).toList();
        boolean isWhole = last.contains(sale.id);
        var items = isWhole ? last.stream().map(sale.offer::item).toList() : List.of(sale);
        // Admissions may still become orders, for as long as Redis is down.
        boolean isClosing = items.stream().anyMatch(it -> it.status == SaleStatus.CLOSING);
        boolean notifies = !isClosing && items.getFirst().id.equals(sale.id);
        var customers = notifies ? participants(items, running) : List.<CustomerId>of();
        for (var customer : customers) {
            sale.effects
                    .notices()
                    .add(
                            new SaleCancelled(
                                    sale.item.offerId(),
                                    customer,
                                    isWhole ? 0 : sale.item.position() + 1,
                                    sale.plan.name(),
                                    running.message(),
                                    running.requestedAt(),
                                    items.size() == 1 ? sale.wine : null));
        }
        if (sale.plan.ballot() != null && !customers.isEmpty()) {
            // The messages of orders must not wait behind the notices to all entrants.
            return running.after(customers, later);
        }
        if (!orders.isEmpty() || !customers.isEmpty()) {
            return running.after(customers, isWhole ? sale.now : sale.now.plus(STEP_PAUSE));
        }
        // An order that is being paid is cancelled when its payment has ended.
        return running.after(
                customers, isClosing || sale.records.orderCounts().open() > 0 ? later : null);
    }

    /// Returns the next customers of these items, each once, in the order of the database.
    private static List<CustomerId> participants(List<LockedSale> items, SaleCancellation running) {
        return items.stream()
                .flatMap(it ->
                        it
                                .records
                                .participants(running.notifiedUntil(), CUSTOMERS_PER_STEP)
                                .stream())
                .distinct()
                .sorted(Comparator.comparing(CustomerId::toString))
                .limit(CUSTOMERS_PER_STEP)
                .toList();
    }

    /// Takes all wines that were cancelled out of one of `SaleEffects.cancelledOrders`.
    public void applyTo(LockedOrder order) {
        var wines =
                sale.offer.items().stream()
                        .filter(it -> it.cancellation != null)
                        .map(it -> it.plan.productId())
                        .toList();
        order.cancelWines(
                wines,
                new Order.Cancellation(
                        CancelReason.OPERATOR, sale.current().cancellationMessage()));
    }

    /// Hides a sale that was planned by mistake, and returns its units to the stock.
    ///
    /// @param staff the name of the operator
    public Optional<SaleRejection> delete(String staff) {
        if (sale.records.hasCustomers()) {
            return Optional.of(new SaleRejection.HasCustomers());
        }
        if (sale.records.isTargetRelease()) {
            return Optional.of(new SaleRejection.IsTargetRelease());
        }
        if (sale.cancellation != null && !sale.cancellation.isFinished()) {
            // Its customers have yet to be notified.
            return Optional.of(new SaleRejection.StillOpen());
        }
        var rejection = sale.admission.delete(staff);
        if (rejection.isEmpty()) {
            sale.deletedAt = sale.now;
            if (!sale.hasReturnedUnits()) {
                sale.leftover = Leftover.FOR_SALE;
                sale.closing().returnUnits();
            }
        }
        return rejection;
    }
}
