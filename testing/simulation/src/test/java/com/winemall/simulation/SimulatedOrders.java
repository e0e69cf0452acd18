package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AdjustmentId;
import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.core.payments.UndonePayment;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.RefundSteps;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.simulation.SimulatedProvider.Card;
import com.winemall.starter.web.Caller;
import java.time.Duration;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables, polling jobs and leases of order-service, around the real [OrderBatch],
/// [PaymentSteps] and [RefundSteps].
final class SimulatedOrders implements SimulatedService {

    private final Network network;
    private final Duration skew;
    private final SimulatedProvider provider;
    private final Consumer<Order> observer;
    private final Map<OrderId, Order> orders = new LinkedHashMap<>();
    private final Map<OrderId, List<LineItem>> linesOrdered = new HashMap<>();
    private final Map<OrderId, Payment> payments = new LinkedHashMap<>();

    private final Map<AdjustmentId, Adjustment> adjustments = new LinkedHashMap<>();
    private final Map<UUID, Refund> refunds = new LinkedHashMap<>();
    private final Map<OrderId, DuplicatePayment> duplicatePayments = new LinkedHashMap<>();
    private final Map<String, OrderDispute> disputes = new LinkedHashMap<>();
    private final Map<UUID, Withdrawal> withdrawals = new LinkedHashMap<>();

    private final Map<ProductId, ShortageChanged> shortages = new HashMap<>();
    private final List<ReturnedMoney> ledger = new ArrayList<>();
    private final List<UndonePayment> undonePayments = new ArrayList<>();
    private final List<DestinationChange> destinationChanges = new ArrayList<>();

    /// Replace the `dueAt` of payments and refunds, by their ids, until these change.
    private final Map<Object, Instant> leases = new HashMap<>();

    /// As `DataLossShippingGate`: true from a data loss until the first audit after it.
    boolean isShippingStopped;

    /// As `MatchedTransferLookup`: the orders with a transfer that awaits a decision.
    final Set<OrderId> withMatchedTransfer = new HashSet<>();

    /// As the table `staff_involvement`, for orders that had not ended.
    private final Set<OrderId> staffInvolved = new HashSet<>();

    /// If false, the caller sends a [CustomerNotified] for each unattended order.
    boolean emailsAtOnce = true;

    private OrderSettings settings;
    private Supplier<Instant> reachableUntil = this::now;
    private Supplier<ClosedDays> calendar = () -> ClosedDays.NONE;
    private Consumer<OrderEvent> emailSender = _ -> {};
    private BiConsumer<OrderId, Message> listener = (_, _) -> {};
    private Consumer<Order> trigger = _ -> {};
    private SimulatedService orchestrator;

    private int ids;

    /// @param observer a listener for order status changes
    SimulatedOrders(
            Network network,
            Duration skew,
            OrderSettings settings,
            SimulatedProvider provider,
            Consumer<Order> observer) {
        this.network = network;
        this.skew = skew;
        this.settings = settings;
        this.provider = provider;
        this.observer = observer;
    }

    void sendsTo(SimulatedService saga) {
        orchestrator = saga;
    }

    void useCalendar(Supplier<ClosedDays> holidays) {
        calendar = holidays;
    }

    /// As `StopTracker.reachableUntil`.
    void enforcesDeadlinesUntil(Supplier<Instant> time) {
        reachableUntil = time;
    }

    void emailsWith(Consumer<OrderEvent> notificationService) {
        emailSender = notificationService;
    }

    /// @param notificationService a listener that receives each event and outcome after it has
    ///   changed the order
    void notifies(BiConsumer<OrderId, Message> notificationService) {
        listener = notificationService;
    }

    /// @param onUpdate a listener for each order update
    void triggers(Consumer<Order> onUpdate) {
        trigger = trigger.andThen(onUpdate);
    }

    ClosedDays closedDays() {
        return calendar.get();
    }

    @Override
    public String name() {
        return "order-service";
    }

    Following place(Order order) {
        return transaction(List.of(), batch -> batch.place(order));
    }

    Following change(OrderId id, Consumer<LockedOrder> rule) {
        return transaction(List.of(orders.get(id)), batch -> rule.accept(batch.get(id)));
    }

    /// As a request, whose batch `StaffActionRepository` records.
    Following change(Caller caller, OrderId id, Consumer<LockedOrder> rule) {
        return transaction(
                List.of(orders.get(id)),
                batch -> {
                    rule.accept(batch.get(id));
                    if (caller.isStaff()) {
                        batch.affectedOrders().forEach(this::involveStaff);
                    }
                });
    }

    /// As an uploaded bank statement.
    void matchTransfer(OrderId id) {
        withMatchedTransfer.add(id);
        involveStaff(id);
    }

    private void involveStaff(OrderId id) {
        if (!orders.get(id).status().isEnded()) {
            staffInvolved.add(id);
        }
    }

    boolean isStaffInvolved(OrderId id) {
        return staffInvolved.contains(id);
    }

    /// As `GuestOrderService`, which locks all orders of the guest.
    Following claim(OrderId id, CustomerId account) {
        var guest = orders.get(id).customerId();
        return transaction(
                orders.values().stream().filter(it -> it.customerId().equals(guest)).toList(),
                batch -> batch.get(id).guest().claimFor(account));
    }

    /// As `GuestOrderService`, when the guest has corrected the address after all claims.
    Following takeBack(CustomerId guest) {
        var correctedAt = now().plusMillis(1);
        return transaction(
                orders.values().stream()
                        .filter(it -> guest.equals(it.placement().claimedFrom()))
                        .toList(),
                batch -> batch.all().forEach(it -> it.guest().takeBackFor(guest, correctedAt)));
    }

    Following addToBox(OrderId id, OrderId first) {
        return transaction(
                List.of(orders.get(id), orders.get(first)),
                batch -> batch.get(id).box().addTo(batch.get(first).order()));
    }

    @Override
    public Following handle(Message message) {
        var following = apply(message);
        if (message instanceof OrderOutcome outcome) {
            listener.accept(outcome.orderId(), outcome);
        }
        return following;
    }

    private Following apply(Message message) {
        return switch (message) {
            case OrderOutcome.OrderCompleted offer
                    when offer.unattended() != null && emailsAtOnce ->
                    change(offer.orderId(), it -> it.apply(offer))
                            .and(
                                    change(
                                            offer.orderId(),
                                            it -> it.lostTime().customerNotified(now())));
            case CustomerNotified report ->
                    change(report.orderId(), it -> it.lostTime().customerNotified(report.at()));
            case OrderOutcome outcome -> change(outcome.orderId(), it -> it.apply(outcome));

            // A World has only an allotment, without a sale that could shrink.
            case AllotmentReply.AllotmentSoldAtPos _ -> Following.nothing();
            case ShortageChanged report -> shortageChanged(report);
            default -> throw new Violation("order-service got " + message);
        };
    }

    /// As `ShortageHandler`.
    private Following shortageChanged(ShortageChanged report) {
        shortages.merge(
                report.productId(),
                report,
                (old, next) -> next.version() > old.version() ? next : old);
        var lacking = shortages.values().stream().flatMap(it -> it.orders().stream()).toList();
        return transaction(
                List.copyOf(orders.values()),
                batch ->
                        batch.all()
                                .forEach(it ->
                                        it.holds().setShort(lacking.contains(it.order().id()))));
    }

    Following pay(OrderId id, Card card) {
        List<Payment> started = new ArrayList<>();
        return change(
                        id,
                        it ->
                                it.payment()
                                        .start(new PaymentToken(card.name()))
                                        .ifPresent(started::add))
                .calling(() ->
                        started.forEach(
                                payment -> call(payment, PaymentSteps::authorizeOrRecover)));
    }

    /// A webhook, which the provider sends until it is acknowledged.
    void report(OrderId id, Runnable settled) {
        var charge = new Charge(id, orders.get(id).total(), 1, null);
        BlockingCalls.run(
                provider,
                calls -> {
                    var isSettled = new AtomicBoolean();
                    if (calls.find(charge) instanceof Intent intent) {
                        network.act(() ->
                                change(
                                        id,
                                        it ->
                                                isSettled.set(
                                                        it.payment().applyProviderRecord(intent))));
                    }
                    if (isSettled.get()) {
                        settled.run();
                    } else {
                        network.after(Duration.ofSeconds(10), () -> report(id, settled));
                    }
                });
    }

    /// As `RefundRepository.pollNow`.
    void pollRefundsOf(OrderId id) {
        refundsOf(id).stream()
                .filter(it -> it.dueAt() != null)
                .forEach(it -> leases.put(it.id(), now()));
    }

    Following tick() {
        var now = now();
        List<Order> due = new ArrayList<>();
        for (var order : orders.values()) {
            boolean isDeadline =
                    order.status() == OrderStatus.NOTPAYED || order.status() == OrderStatus.READY;
            if (isDue(
                    order.progress().dueAt(),
                    isDeadline ? reachableUntil.get() : now.minus(network.watermarkLag()))) {
                due.add(order);
            }
        }
        return due.isEmpty()
                ? Following.nothing()
                : transaction(due, batch -> batch.all().forEach(LockedOrder::handleDue));
    }

    /// As `OrderHolidayJob`.
    Following tickHoliday() {
        var until = closedDays().lastEnd();
        var running =
                orders.values().stream()
                        .filter(it ->
                                it.progress().dueAt() != null
                                        && it.deadline().deadlineCountsFrom() != null
                                        && it.deadline().deadlineCountsFrom().isBefore(until))
                        .toList();
        return running.isEmpty()
                ? Following.nothing()
                : transaction(
                        running,
                        batch -> batch.all().forEach(it -> it.deadlines().skipClosedDays()));
    }

    Following tickAdjustments() {
        var now = now();
        for (var adjustment : adjustments.values()) {
            if (isDue(adjustment.dueAt(), now)) {
                return change(adjustment.orderId(), it -> it.adjustments().handleDue());
            }
        }
        return Following.nothing();
    }

    Following tickCalls() {
        var now = now();
        var following = Following.nothing();
        for (var payment : payments.values()) {
            if (isDue(leases.getOrDefault(payment.orderId(), payment.dueAt()), now)) {
                leases.put(payment.orderId(), now.plus(Payment.LEASE));
                following.calling(() -> call(payment, PaymentSteps::next));
            }
        }
        for (var refund : refunds.values()) {
            if (isDue(leases.getOrDefault(refund.id(), refund.dueAt()), now)) {
                leases.put(refund.id(), now.plus(Refund.LEASE));
                following.calling(() -> call(refund));
            }
        }
        return following;
    }

    private static boolean isDue(Instant dueAt, Instant now) {
        return dueAt != null && !dueAt.isAfter(now);
    }

    /// order-service may crash between the calls and the transaction that stores their response.
    private void call(Payment payment, BiFunction<PaymentSteps, Payment, ProviderResponse> step) {
        BlockingCalls.run(
                provider,
                calls -> {
                    var steps =
                            new PaymentSteps(
                                    calls,
                                    attempts(calls),
                                    settings.mode(),
                                    () -> calls.once(this::now));
                    var response = step.apply(steps, payment);
                    network.act(() ->
                            change(
                                    payment.orderId(),
                                    it -> it.payment().applyResponse(payment, response)));
                });
    }

    private PaymentSteps.StoredPayments attempts(BlockingCalls calls) {
        return new PaymentSteps.StoredPayments() {
            @Override
            public Optional<Payment> find(OrderId order) {
                return calls.once(() -> Optional.of(payments.get(order)));
            }

            @Override
            public boolean storeReference(Charge charge) {
                throw new Violation("this provider has no ids of its own");
            }
        };
    }

    private void call(Refund refund) {
        var payment = payments.get(refund.orderId());
        boolean isInDoubt = orders.get(refund.orderId()).holds().inDoubt();
        BlockingCalls.run(
                provider,
                calls -> {
                    var response =
                            new RefundSteps(calls, settings.mode(), (_, reported) -> reported)
                                    .next(
                                            refund,
                                            payment,
                                            () -> calls.once(() -> refundsOf(refund.orderId())),
                                            isInDoubt);
                    network.act(() ->
                            change(
                                    refund.orderId(),
                                    it -> it.refunds().applyResponse(refund, response)));
                });
    }

    /// Opens a transaction that is never stored.
    OrderBatch trial(List<OrderId> locked) {
        var trialIds = new AtomicLong();
        return open(
                locked.stream().map(orders::get).toList(),
                () -> new UUID(4, trialIds.incrementAndGet()));
    }

    private OrderBatch open(List<Order> locked, Supplier<UUID> newIds) {
        var sources =
                new OrderBatch.Sources(
                        _ -> payments.values(),
                        _ -> adjustments.values(),
                        _ -> refunds.values(),
                        _ -> disputes.values(),
                        _ -> withdrawals.values(),
                        _ -> duplicatePayments.values(),
                        boxes ->
                                orders.values().stream()
                                        .filter(it ->
                                                it.handover().boxId() != null
                                                        && boxes.contains(it.handover().boxId()))
                                        .map(SimulatedOrders::reread)
                                        .toList(),
                        first ->
                                orders.values().stream()
                                        .filter(it ->
                                                it.placement().replaces() != null
                                                        && first.contains(
                                                                it.placement().replaces()))
                                        .toList(),
                        ids -> ids.stream().map(orders::get).toList(),
                        this::closedDays,
                        (_, _) -> false,
                        () -> isShippingStopped,
                        _ ->
                                withMatchedTransfer.stream()
                                        .collect(
                                                Collectors.toMap(it -> it, it -> get(it).total())));
        return new OrderBatch(
                now(),
                settings,
                newIds,
                locked.stream().map(SimulatedOrders::reread).toList(),
                sources);
    }

    /// As `OrderChangeService`.
    private Following transaction(List<Order> locked, Consumer<OrderBatch> rules) {
        var batch = open(locked, () -> new UUID(3, ++ids));
        rules.accept(batch);
        batch.finish();
        for (var payment : batch.changedPayments()) {
            payments.put(payment.orderId(), payment);
            leases.remove(payment.orderId());
        }
        batch.placedOrders().forEach(order -> linesOrdered.put(order.id(), order.lines()));
        batch.placedOrders().forEach(this::store);
        batch.changedOrders().forEach(this::store);
        batch.changedOrders().forEach(trigger);

        for (var refund : batch.changedRefunds()) {
            refunds.put(refund.id(), refund);
            leases.remove(refund.id());
        }

        batch.changedAdjustments().forEach(it -> adjustments.put(it.id(), it));

        batch.duplicatePayments().forEach(it -> duplicatePayments.put(it.orderId(), it));
        batch.changedDisputes().forEach(it -> disputes.put(it.dispute().id(), it));
        batch.changedWithdrawals().forEach(it -> withdrawals.put(it.id(), it));
        ledger.addAll(batch.refundLedgerEntries());
        undonePayments.addAll(batch.undonePayments());
        destinationChanges.addAll(batch.destinationChanges());
        batch.events().forEach(emailSender);
        Stream.concat(batch.events().stream(), batch.orderUpdatedEvents().stream())
                .forEach(it -> listener.accept(it.orderId(), it));
        var following = Following.nothing();
        batch.events().stream()
                .filter(event ->
                        !(event instanceof OrderEvent.PaymentRequestRevised
                                || event instanceof OrderEvent.OrderEmailCorrected))
                .forEach(event -> following.throughOutbox(orchestrator, event));

        batch.requestedPaymentSteps()
                .forEach(it -> following.calling(() -> call(it, PaymentSteps::next)));
        batch.requestedRefunds().forEach(refund -> following.calling(() -> call(refund)));
        return following;
    }

    private void store(Order order) {
        orders.put(order.id(), order);
        if (order.status() != order.stateBefore().progress().status()) {
            network.log(
                    "order",
                    order.id(),
                    order.stateBefore().progress().status(),
                    "→",
                    order.status());
            observer.accept(order);
        }
    }

    /// Whether no polling job has anything left to do.
    boolean isSettled() {
        return orders.values().stream()
                        .allMatch(
                                it -> it.progress().dueAt() == null && !it.status().awaitsPayment())
                && payments.values().stream().allMatch(it -> it.dueAt() == null)
                && adjustments.values().stream().allMatch(it -> it.dueAt() == null)
                && refunds.values().stream().allMatch(it -> it.state().isPaid());
    }

    Collection<Order> all() {
        return orders.values();
    }

    Order get(OrderId id) {
        return orders.get(id);
    }

    /// Null if there is none.
    Payment paymentOf(OrderId id) {
        return payments.get(id);
    }

    /// Returns the amount of the order's payment at pick-up or by transfer, or 0 if it has none.
    long paidOffline(OrderId id) {
        var payment = payments.get(id);
        return payment != null && payment.isOffline() && payment.capturedAt() != null
                ? payment.amount()
                : 0;
    }

    /// Returns the sum of the order's refunds that are in one of these states.
    long refunded(OrderId id, RefundState... states) {
        return refundsOf(id).stream()
                .filter(it -> List.of(states).contains(it.state()))
                .mapToLong(Refund::amount)
                .sum();
    }

    List<Refund> refundsOf(OrderId id) {
        return refunds.values().stream().filter(it -> it.orderId().equals(id)).toList();
    }

    List<Adjustment> adjustmentsOf(OrderId id) {
        return adjustments.values().stream().filter(it -> it.orderId().equals(id)).toList();
    }

    List<ReturnedMoney> ledgerOf(OrderId id) {
        return ledger.stream().filter(it -> it.orderId().equals(id)).toList();
    }

    List<UndonePayment> undonePaymentsOf(OrderId id) {
        return undonePayments.stream().filter(it -> it.orderId().equals(id)).toList();
    }

    /// Returns the changes of an order's destination since the payment that was made at this time.
    List<DestinationChange> destinationChangesOf(OrderId id, Instant paidAt) {
        return destinationChanges.stream()
                .filter(it -> it.orderId().equals(id) && it.paidAt().equals(paidAt))
                .toList();
    }

    List<Withdrawal> withdrawalsOf(OrderId id) {
        return withdrawals.values().stream().filter(it -> it.orderId().equals(id)).toList();
    }

    /// Returns the units with which the order was placed.
    int unitsOrdered(Order order, ProductId wine) {
        return linesOrdered.get(order.id()).stream()
                .filter(it -> it.productId().equals(wine))
                .mapToInt(LineItem::quantity)
                .sum();
    }

    OrderTimes times() {
        return settings.times();
    }

    /// Changes the shop's time to pay for a sale that has none of its own.
    void changeUnattendedPaymentWindow(Duration window) {
        settings =
                new OrderSettings(
                        settings.times(),
                        new TimesToPay(settings.timesToPay().paymentWindow(), window),
                        settings.fulfilment(),
                        settings.payments(),
                        settings.mode(),
                        settings.law(),
                        settings.vat());
    }

    Duration unattendedPaymentWindow() {
        return settings.timesToPay().unattendedPaymentWindow();
    }

    /// Converts a time of order-service's clock.
    Instant moment(Instant mine) {
        return mine.minus(skew);
    }

    Instant now() {
        return network.now().plus(skew);
    }

    /// Returns the order as it would be read after it was stored, without the marks of its changes.
    private static Order reread(Order order) {
        return new Order(order.state());
    }
}
