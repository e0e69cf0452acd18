package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.OrderRepository.Locked;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.PaymentExtension;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.SingletonSupplier;

/// The one way to change orders: locks them, applies business rules to them in an [OrderBatch] (a
/// unit of work), and stores and publishes the result. Joins the current transaction, if there is
/// one.
@Component
@Transactional
public class OrderChangeService {

    private static final Logger log = LoggerFactory.getLogger(OrderChangeService.class);

    private final DataLossShippingGate shippingGate;
    private final OrderRepository orders;
    private final OrderChildRepository<PaymentExtension> extensions;
    private final OrderChildRepository<Adjustment> adjustments;
    private final RefundRepository refunds;
    private final OrderChildRepository<OrderDispute> disputes;
    private final OrderChildRepository<Withdrawal> withdrawals;
    private final OrderChildRepository<DuplicatePayment> duplicatePayments;
    private final Outbox outbox;
    private final OrderChangePublisher changes;
    private final Supplier<PaymentStepExecutor> paymentStepExecutor;
    private final Supplier<List<OrderBatchListener>> listeners;
    private final Supplier<OrderSettings> settings;
    private final ShopCalendar calendar;
    private final MatchedTransferLookup transfers;
    private final SeparationOfDuties duties;
    private final IdGenerator ids;
    private final Clock clock;

    OrderChangeService(
            DataLossShippingGate shippingGate,
            OrderRepository orders,
            OrderChildRepository<PaymentExtension> extensions,
            OrderChildRepository<Adjustment> adjustments,
            RefundRepository refunds,
            OrderChildRepository<OrderDispute> disputes,
            OrderChildRepository<Withdrawal> withdrawals,
            OrderChildRepository<DuplicatePayment> duplicatePayments,
            Outbox outbox,
            OrderChangePublisher changes,
            ObjectProvider<PaymentStepExecutor> paymentStepExecutor,
            ObjectProvider<OrderBatchListener> listeners,
            Supplier<OrderSettings> settings,
            ShopCalendar calendar,
            MatchedTransferLookup transfers,
            SeparationOfDuties duties,
            IdGenerator ids,
            Clock clock) {
        this.shippingGate = shippingGate;
        this.orders = orders;
        this.extensions = extensions;
        this.adjustments = adjustments;
        this.refunds = refunds;
        this.disputes = disputes;
        this.withdrawals = withdrawals;
        this.duplicatePayments = duplicatePayments;
        this.outbox = outbox;
        this.changes = changes;
        // These are looked up lazily, because they depend on this class to change orders.
        this.paymentStepExecutor = SingletonSupplier.of(paymentStepExecutor::getObject);
        this.listeners = SingletonSupplier.of(() -> listeners.stream().toList());
        this.settings = settings;
        this.calendar = calendar;
        this.transfers = transfers;
        this.duties = duties;
        this.ids = ids;
        this.clock = clock;
    }

    /// Inserts new orders and their `OrderPlaced` events in one transaction (transactional outbox).
    /// `OutboxSender` publishes the events after the commit.
    public void insertWithOutboxEvents(Collection<Order> placed) {
        var batch = batchOf(new Locked(List.of(), orders::lockPayments));
        placed.forEach(batch::place);
        orders.insert(batch.placedOrders());
        outbox.add(messages(batch));
        notifyListeners(batch);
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
    /// @param resendsDueBy the cut-off time for resends; see [OrderRepository#lockDue]
    /// @return the orders that were due
    public List<Order> handleDue(Instant resendsDueBy, int max) {
        var due = orders.lockDue(clock.instant(), resendsDueBy, max);
        return decide(
                new Locked(due, orders::lockPayments),
                batch -> {
                    batch.all().forEach(LockedOrder::handleDue);
                    return due;
                });
    }

    private <R> R decide(Locked locked, Function<OrderBatch, R> rules) {
        var batch = batchOf(locked);
        var result = rules.apply(batch);
        batch.finish();
        store(batch);
        return result;
    }

    private OrderBatch batchOf(Locked locked) {
        var sources =
                new OrderBatch.Sources(
                        locked.payments(),
                        extensions,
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
        return new OrderBatch(clock.instant(), settings.get(), ids::next, locked.orders(), sources);
    }

    private void store(OrderBatch batch) {
        orders.insert(batch.placedOrders());
        orders.update(batch.changedOrders(), batch.changedPayments());
        extensions.store(batch.changedExtensions());
        adjustments.store(batch.changedAdjustments());
        refunds.store(batch.changedRefunds());
        refunds.addLedgerEntries(batch.refundLedgerEntries());
        disputes.store(batch.changedDisputes());
        withdrawals.store(batch.changedWithdrawals());
        duplicatePayments.store(batch.duplicatePayments());
        outbox.add(messages(batch));
        notifyListeners(batch);
        if (!batch.requestedPaymentSteps().isEmpty()) {
            paymentStepExecutor.get().executeAfterCommit(batch.requestedPaymentSteps());
        }
    }

    private void notifyListeners(OrderBatch batch) {
        // This comes before the listeners' slower work, because requests on this instance are
        // waiting for the notification.
        changes.publish(batch.ordersToNotifyAbout());
        listeners.get().forEach(listener -> listener.stored(batch));
        AfterCommit.run(() -> log(batch));
    }

    /// Creates the outgoing messages. Their ids are derived from the order, so a resent message has
    /// the same id.
    private static List<Outgoing> messages(OrderBatch batch) {
        List<Outgoing> messages = new ArrayList<>();
        for (var event :
                Stream.concat(batch.events().stream(), batch.orderUpdatedEvents().stream())
                        .toList()) {
            var id =
                    event.orderId()
                            + "/"
                            + event.getClass().getSimpleName()
                            + "/"
                            + event.version();
            messages.add(
                    Outgoing.to(Topics.ORDER_EVENTS, id, event)
                            .withTraceparent(traceOf(batch, event.orderId())));
        }
        for (var command : batch.commands()) {
            messages.add(
                    Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command)
                            .withTraceparent(traceOf(batch, command.orderId())));
        }
        return messages;
    }

    private static @Nullable String traceOf(OrderBatch batch, OrderId id) {
        return batch.get(id).order().checkout().traceparent();
    }

    private static void log(OrderBatch batch) {
        for (var order : batch.placedOrders()) {
            log.atInfo().addKeyValue("orderId", order.id()).log("order placed");
        }
        for (var order : batch.changedOrders()) {
            if (order.status() != order.stateBefore().progress().status()) {
                log.atInfo()
                        .addKeyValue("orderId", order.id())
                        .addKeyValue("from", order.stateBefore().progress().status())
                        .addKeyValue("to", order.status())
                        .addKeyValue("reason", order.progress().reason())
                        .log("order status changed");
            }
        }
        for (var adjustment : batch.changedAdjustments()) {
            log.atInfo()
                    .addKeyValue("orderId", adjustment.orderId())
                    .addKeyValue("adjustmentId", adjustment.id())
                    .addKeyValue("amount", adjustment.amount())
                    .addKeyValue("stockSettled", adjustment.isStockSettled())
                    .log("order adjusted");
        }
        for (var withdrawal : batch.changedWithdrawals()) {
            log.atInfo()
                    .addKeyValue("orderId", withdrawal.orderId())
                    .addKeyValue("withdrawalId", withdrawal.id())
                    .addKeyValue("status", withdrawal.status())
                    .log("withdrawal changed");
        }
        for (var dispute : batch.changedDisputes()) {
            log.atWarn()
                    .addKeyValue("orderId", dispute.orderId())
                    .addKeyValue("status", dispute.dispute().status())
                    .log("dispute changed");
        }
    }
}
