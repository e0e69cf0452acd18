package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.actions.OrderFacts;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.PackingStep;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.UndonePayment;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.PublicHolidays;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The unit of work of one transaction. Its orders are locked together, changed in memory, and
/// stored atomically with their outgoing messages (transactional outbox). Payment provider requests
/// follow the commit.
///
/// Not thread-safe.
public final class OrderBatch {

    final Instant now;
    final OrderSettings settings;
    final Supplier<UUID> ids;
    final BatchRows<Payment> payments;

    final BatchRows<Adjustment> adjustments;
    final BatchRows<Refund> refunds;
    final BatchRows<OrderDispute> disputes;
    final BatchRows<Withdrawal> withdrawals;
    final BatchRows<DuplicatePayment> duplicatePayments;

    // These two sources return unlocked orders, which are read-only.
    final Source<Order> replacements;
    final Source<Order> otherOrders;

    private final List<OrderEvent> events = new ArrayList<>();

    final Map<OrderId, Payment> requestedPaymentSteps = new LinkedHashMap<>();
    final List<Refund> requestedRefunds = new ArrayList<>();
    final Map<OrderId, PackingStep> packingSteps = new HashMap<>();
    final List<Order> paid = new ArrayList<>();
    final List<Order> compensated = new ArrayList<>();
    final List<UndonePayment> undonePayments = new ArrayList<>();
    final List<DestinationChange> destinationChanges = new ArrayList<>();
    private final List<ReturnedMoney> refundLedgerEntries = new ArrayList<>();
    private final List<Order> partlyRestocked = new ArrayList<>();
    private final Supplier<ClosedDays> closedDays;
    final PublicHolidays publicHolidays;
    private final Map<OrderId, Order> orders = new LinkedHashMap<>();
    private final Map<OrderId, PaymentRequest> requestsBefore = new HashMap<>();

    /// The orders whose change already reaches integrations through an order event or a saga
    /// outcome.
    final Set<OrderId> ordersWithEvent = new HashSet<>();

    /// The orders whose payment deadline has moved because the shop could not take payments.
    final Set<OrderId> extendedAfterOutage = new HashSet<>();

    private final Source<Order> boxes;
    private final List<Order> placed = new ArrayList<>();
    private final BatchRows<Map.Entry<OrderId, Long>> undecidedTransfers;
    private final BooleanSupplier shippingStop;
    private @Nullable Boolean isShippingStopped;

    /// @param now the time of all changes, read after the orders were locked
    /// @param ids the ID generator for new adjustments, withdrawals and replacements
    /// @param locked the orders that the caller has locked
    public OrderBatch(
            Instant now,
            OrderSettings settings,
            Supplier<UUID> ids,
            Collection<Order> locked,
            Sources sources) {
        this.now = now;
        this.settings = settings;
        this.ids = ids;
        this.boxes = sources.boxes;
        locked.forEach(this::add);
        var all = orders.keySet();
        payments = new BatchRows<>(all, sources.payments, Payment::orderId, Payment::orderId);

        adjustments =
                new BatchRows<>(all, sources.adjustments, Adjustment::orderId, Adjustment::id);
        refunds = new BatchRows<>(all, sources.refunds, Refund::orderId, Refund::id);
        disputes = new BatchRows<>(all, sources.disputes, OrderDispute::orderId, OrderDispute::key);
        withdrawals =
                new BatchRows<>(all, sources.withdrawals, Withdrawal::orderId, Withdrawal::id);
        duplicatePayments =
                new BatchRows<>(
                        all,
                        sources.duplicatePayments,
                        DuplicatePayment::orderId,
                        DuplicatePayment::orderId);
        replacements = sources.replacements;
        otherOrders = sources.orders;
        closedDays = sources.closedDays;
        publicHolidays = sources.publicHolidays;
        shippingStop = sources.shippingStop;
        undecidedTransfers =
                new BatchRows<>(
                        all,
                        _ -> sources.undecidedTransfers.apply(orders.values()).entrySet(),
                        Map.Entry::getKey,
                        Map.Entry::getKey);
        // No rule may enforce a deadline that closed days have yet to move.
        locked.stream()
                .filter(it -> it.isOverdue(now))
                .forEach(it -> get(it.id()).deadlines().skipClosedDays());
    }

    /// The order gets today's conditions, unless it reinstates one that had others.
    public void place(Order order) {
        if (order.placement().reinstates() == null) {
            order.setConditions(settings.conditions(order.fulfilment(), now));
        }
        add(order);
        placed.add(order);
        publish(OrderEvents.placed(order, settings));
    }

    /// An order that the batch already has keeps its changes.
    private void add(Order order) {
        order.revision().begin(now);
        if (orders.putIfAbsent(order.id(), order) == null) {
            var request = PaymentRequest.of(order);
            if (request != null) {
                requestsBefore.put(order.id(), request);
            }
        }
    }

    void publish(OrderEvent event) {
        order(event.orderId()).revision().published();
        events.add(event);
        // Each event has a webhook, or begins a step whose result has one.
        ordersWithEvent.add(event.orderId());
    }

    /// Records that an email has told the customer of this deadline, which needs no further one.
    void emailed(Order order, Instant deadline) {
        requestsBefore.computeIfPresent(
                order.id(), (_, it) -> new PaymentRequest(it.method(), it.amount(), deadline));
    }

    /// Publishes the events derived from the batch's net changes. Call it once, after the last
    /// rule.
    public void finish() {
        changedWithdrawals().stream()
                .map(it -> order(it.orderId()))
                .distinct()
                .forEach(it -> new OpenWithdrawals(it, this).countUnits());
        for (var order : changedOrders()) {
            new PaymentRequestRules(order, this).reviseIfChanged(requestsBefore.get(order.id()));
        }
    }

    public OrderFacts facts() {
        return new BatchFacts(this);
    }

    ActionRules staffActions(Order order) {
        return actions(order, true);
    }

    ActionRules customerActions(Order order) {
        return actions(order, false);
    }

    /// Returns the preconditions that each rule checks before it takes an action.
    ActionRules actions(Order order, boolean byStaff) {
        return new ActionRules(order, facts(), byStaff);
    }

    public Optional<LockedOrder> find(OrderId id) {
        return Optional.ofNullable(orders.get(id)).map(order -> new LockedOrder(order, this));
    }

    /// @throws IllegalStateException if there is no such order
    public LockedOrder get(OrderId id) {
        return new LockedOrder(order(id), this);
    }

    Order order(OrderId id) {
        var order = orders.get(id);
        if (order == null) {
            throw new IllegalStateException("no order " + id);
        }
        return order;
    }

    /// Returns the other orders in this order's box. They are locked now, and are part of the batch
    /// from now on.
    List<Order> othersInBoxOf(Order order) {
        var box = order.handover().boxId();
        if (box == null) {
            return List.of();
        }
        boxes.of(Set.of(box)).forEach(this::add);
        return orders.values().stream()
                .filter(it -> box.equals(it.handover().boxId()) && !it.id().equals(order.id()))
                .toList();
    }

    /// Locks the orders of a box as [#othersInBoxOf] does, and returns the one with which it began.
    Optional<Order> firstInBox(OrderId box) {
        boxes.of(Set.of(box)).forEach(this::add);
        return Optional.ofNullable(orders.get(box));
    }

    public List<LockedOrder> all() {
        return orders.values().stream().map(order -> new LockedOrder(order, this)).toList();
    }

    Collection<Order> lockedOrders() {
        return orders.values();
    }

    /// Returns the retry time for an event published now, should the saga not reply.
    Instant resendAt() {
        return now.plus(settings.times().outcomeTimeout());
    }

    ClosedDays closedDays() {
        return closedDays.get();
    }

    /// Memoised, so that all orders in a box or a file see the same value.
    boolean isShippingStopped() {
        if (isShippingStopped == null) {
            isShippingStopped = shippingStop.getAsBoolean();
        }
        return isShippingStopped;
    }

    /// Only an unpaid order with an offline payment costs a query, which covers the whole batch.
    boolean hasUndecidedTransfer(Order order) {
        return order.offline().isAwaited() && undecidedTransfers.find(order) != null;
    }

    /// Returns the sum of the order's undecided transfers, in minor units.
    long undecidedAmount(Order order) {
        var found = undecidedTransfers.find(order);
        return found == null ? 0 : found.getValue();
    }

    public List<Order> placedOrders() {
        return placed;
    }

    public List<Order> changedOrders() {
        return orders.values().stream().filter(it -> it.revision().isChanged()).toList();
    }

    /// Returns the changed orders about which waiting requests and connected clients must be
    /// notified.
    public List<Order> ordersToNotifyAbout() {
        return orders.values().stream().filter(it -> it.revision().needsNotification()).toList();
    }

    /// Returns the order's last packing step in this batch, or null if it has had none.
    public @Nullable PackingStep packingStepOf(OrderId order) {
        return packingSteps.get(order);
    }

    public List<Payment> changedPayments() {
        return payments.changed();
    }

    public List<Adjustment> changedAdjustments() {
        return adjustments.changed();
    }

    public List<Refund> changedRefunds() {
        return refunds.changed();
    }

    public List<OrderDispute> changedDisputes() {
        return disputes.changed();
    }

    public List<Withdrawal> changedWithdrawals() {
        return withdrawals.changed();
    }

    /// Returns the orders with any changed row, including their own.
    public Set<OrderId> affectedOrders() {
        return Stream.of(
                        changedOrders().stream().map(Order::id),
                        changedPayments().stream().map(Payment::orderId),
                        changedAdjustments().stream().map(Adjustment::orderId),
                        changedRefunds().stream().map(Refund::orderId),
                        changedDisputes().stream().map(OrderDispute::orderId),
                        changedWithdrawals().stream().map(Withdrawal::orderId))
                .flatMap(it -> it)
                .collect(Collectors.toSet());
    }

    void book(Order order, ReturnedMoney.Kind kind, long amount) {
        refundLedgerEntries.add(new ReturnedMoney(now, order.id(), kind, amount));
    }

    /// Returns the entries that the caller adds to the ledger.
    public List<ReturnedMoney> refundLedgerEntries() {
        return refundLedgerEntries;
    }

    public List<UndonePayment> undonePayments() {
        return undonePayments;
    }

    public List<DestinationChange> destinationChanges() {
        return destinationChanges;
    }

    public List<DuplicatePayment> duplicatePayments() {
        return duplicatePayments.changed();
    }

    /// Returns the events that the caller adds to the outbox.
    public List<OrderEvent> events() {
        return events;
    }

    /// Returns an event for each visibly changed order that would get no webhook otherwise. The
    /// caller adds them to the outbox, too.
    public List<OrderEvent> orderUpdatedEvents() {
        return ordersToNotifyAbout().stream()
                .filter(it -> !ordersWithEvent.contains(it.id()))
                .<OrderEvent>map(it -> new OrderEvent.OrderUpdated(it.id(), it.version(), now))
                .toList();
    }

    /// Returns the payments whose next step, such as the capture, has to be executed after the
    /// commit. They are already leased for that step.
    public Collection<Payment> requestedPaymentSteps() {
        return requestedPaymentSteps.values();
    }

    /// Returns the refunds for which `RefundSteps.next` has to be called after the commit. They are
    /// already leased for that call.
    public List<Refund> requestedRefunds() {
        return requestedRefunds;
    }

    /// Orders whose money was captured.
    public List<Order> paid() {
        return paid;
    }

    /// Orders whose stock and coupon the saga has released.
    public List<Order> compensated() {
        return compensated;
    }

    /// Records that all units this order does not keep have been restocked.
    void recordPartialRestock(Order order) {
        order.countUnitsKept();
        partlyRestocked.add(order);
    }

    /// Returns the orders whose kept units were recounted.
    public List<Order> partlyRestocked() {
        return partlyRestocked;
    }

    /// Reads the rows that belong to locked orders.
    @FunctionalInterface
    public interface Source<T> {

        Collection<T> of(Set<OrderId> orders);
    }

    /// @param boxes the source that locks the orders in the boxes that the given orders started
    /// @param replacements the orders that replace bottles of the given ones
    /// @param orders the given orders themselves, without a lock
    /// @param shippingStop whether a data loss still waits for its audit
    /// @param undecidedTransfers those of the given orders with a matched bank transfer that staff
    ///   have yet to decide about, each with the sum of those transfers
    public record Sources(
            Source<Payment> payments,
            Source<Adjustment> adjustments,
            Source<Refund> refunds,
            Source<OrderDispute> disputes,
            Source<Withdrawal> withdrawals,
            Source<DuplicatePayment> duplicatePayments,
            Source<Order> boxes,
            Source<Order> replacements,
            Source<Order> orders,
            Supplier<ClosedDays> closedDays,
            PublicHolidays publicHolidays,
            BooleanSupplier shippingStop,
            Function<Collection<Order>, Map<OrderId, Long>> undecidedTransfers) {}
}
