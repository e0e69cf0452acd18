package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.storage.OrderRepository.Locked;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The one way to change orders: locks them, applies business rules to them in an [OrderBatch] (a
/// unit of work), and stores and publishes the result. Joins the current transaction, if there is
/// one.
@Component
@Transactional
public class OrderChangeService {

    private final OrderRepository orders;
    private final SeparationOfDuties duties;

    private final OrderBatchFactory batches;
    private final OrderBatchStore store;
    private final OrderBatchPublisher publisher;

    OrderChangeService(
            OrderRepository orders,
            SeparationOfDuties duties,
            OrderBatchFactory batches,
            OrderBatchStore store,
            OrderBatchPublisher publisher) {
        this.orders = orders;
        this.duties = duties;

        this.batches = batches;
        this.store = store;
        this.publisher = publisher;
    }

    /// Inserts new orders and their `OrderPlaced` events in one transaction (transactional outbox).
    /// `OutboxSender` publishes the events after the commit.
    public void insertWithOutboxEvents(Collection<Order> placed) {
        var batch = batches.open(new Locked(List.of(), orders::lockPayments));
        placed.forEach(batch::place);
        orders.insert(batch.placedOrders());
        publisher.publish(batch);
    }

    /// Changes an order for staff or for the shop itself. [SeparationOfDuties] can reject the
    /// request.
    ///
    /// @return empty if there is no such order
    public <R> Optional<R> change(OrderId id, Function<LockedOrder, R> rule) {
        return change(
                id,
                _ -> true,
                it -> {
                    duties.requireNotBarredFrom(it.order().customerId());
                    return rule.apply(it);
                });
    }

    /// Changes an order for an endpoint that its customer can use. The rule has to treat a member
    /// of staff who owns the order as a customer.
    ///
    /// @param isAllowed whether the caller may change this order
    /// @return empty if there is no such order, or the caller may not change it
    public <R> Optional<R> change(
            OrderId id, Predicate<Order> isAllowed, Function<LockedOrder, R> rule) {
        return decide(
                orders.lock(Set.of(id)),
                batch -> batch.find(id).filter(it -> isAllowed.test(it.order())).map(rule));
    }

    /// Lists the orders again once they are locked, so that the batch also has those that a
    /// concurrent change of one of them has created. Call it in a transaction.
    public void changeAllListed(Supplier<Set<OrderId>> ids, Consumer<OrderBatch> rules) {
        orders.lock(ids.get());
        changeAll(ids.get(), rules);
    }

    /// Unknown ids are left out of the batch.
    public <R> R changeAndGet(Set<OrderId> ids, Function<OrderBatch, R> rules) {
        return decide(orders.lock(ids), rules);
    }

    public void changeAll(Set<OrderId> ids, Consumer<OrderBatch> rules) {
        changeAndGet(
                ids,
                batch -> {
                    rules.accept(batch);
                    return batch;
                });
    }

    /// Handles the orders that are due. It skips orders that another transaction has locked.
    ///
    /// @param deadlinesDueBy the cut-off time for deadlines to pay and to collect
    /// @param resendsDueBy the cut-off time for resends; see [OrderRepository#lockDue]
    /// @return the orders that were due
    public List<Order> handleDue(Instant deadlinesDueBy, Instant resendsDueBy, int max) {
        var due = orders.lockDue(deadlinesDueBy, resendsDueBy, max);
        return decide(
                new Locked(due, orders::lockPayments),
                batch -> {
                    batch.all().forEach(LockedOrder::handleDue);
                    return due;
                });
    }

    private <R> R decide(Locked locked, Function<OrderBatch, R> rules) {
        var batch = batches.open(locked);
        var result = rules.apply(batch);
        batch.finish();
        store.store(batch);
        publisher.publish(batch);
        return result;
    }
}
