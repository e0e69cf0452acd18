package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded.Kind;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.Withdrawal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Reconstructs the events that trigger or redirect an order's emails, in case they were lost.
/// Nothing is changed or published.
public record RepublishRules(Order order, OrderBatch batch) {

    /// Returns the events, the oldest first.
    public List<Republished> events() {
        List<Republished> events = new ArrayList<>();
        addOfflineMoney(events);
        var payment = batch.payments.find(order);
        if (payment != null) {
            addProgress(events, payment);
        }
        events.sort(Comparator.comparing(Republished::at));
        return List.copyOf(events);
    }

    private void addProgress(List<Republished> events, Payment payment) {
        if (order.status().isPaid()) {
            var paidAt = Objects.requireNonNullElse(payment.capturedAt(), payment.updatedAt());
            events.add(new Republished("ORDER_PAID", paidAt, paid(payment, paidAt)));
        }
        var claimedAt = order.placement().claimedAt();
        if (claimedAt != null) {
            events.add(
                    new Republished(
                            "ORDER_CLAIMED " + order.customerId().value(),
                            claimedAt,
                            new OrderEvent.OrderClaimed(
                                    order.id(), order.version(), order.customerId(), claimedAt)));
        }
        addFulfilment(events);
        addRefunds(events);
        addWithdrawals(events);
    }

    /// The events state the present balance. Money from before the order was placed belongs to the
    /// order that it reinstates.
    private void addOfflineMoney(List<Republished> events) {
        var ledger = order.offlinePayment();
        if (ledger == null) {
            return;
        }
        List<OfflinePaymentRecorded> recorded = new ArrayList<>();
        for (var entry : ledger.entries()) {
            var kind = entry.kind() == MoneyEntry.Kind.RECEIVED ? Kind.RECEIVED : Kind.REPAID;
            recorded.add(
                    OrderEvents.moneyRecorded(
                            order, kind, entry.amount(), entry.by(), entry.at(), false));
            if (entry.withdrawnAt() != null) {
                var by = Objects.requireNonNull(entry.withdrawnBy());
                recorded.add(
                        OrderEvents.moneyRecorded(
                                order,
                                Kind.WITHDRAWN,
                                entry.amount(),
                                by,
                                entry.withdrawnAt(),
                                false));
            }
        }
        var duplicate = batch.duplicatePayments.find(order);
        if (duplicate != null && !duplicate.isUnrefunded()) {
            recorded.add(
                    OrderEvents.duplicateRefunded(order, duplicate.amount(), duplicate.foundAt()));
        }
        Map<String, Integer> counts = new HashMap<>();
        for (var event : recorded) {
            if (event.recordedAt().isAfter(order.placement().at())) {
                var what = event.paidTwice() == null ? event.kind().name() : "PAID_TWICE";
                var item = "OFFLINE_PAYMENT_RECORDED " + what + " " + event.amount();
                events.add(
                        new Republished(
                                item + " " + counts.merge(item, 1, Integer::sum),
                                event.recordedAt(),
                                event));
            }
        }
    }

    /// States the bill as it was paid.
    private OrderPaid paid(Payment payment, Instant at) {
        var bill =
                batch.adjustments.of(order).stream()
                        .filter(it -> it.amount() > 0 || it.requestedAt().isAfter(at))
                        .min(Comparator.comparingLong(Adjustment::orderVersion))
                        .map(Adjustment::before)
                        .orElse(order.bill());
        var lines =
                bill.lines().stream()
                        .filter(it -> it.quantity() > 0)
                        .map(LineItem::priced)
                        .toList();
        var current = OrderEvents.paid(order, batch.settings).purchase();
        return new OrderPaid(
                order.id(),
                order.version(),
                order.customerId(),
                lines.stream().mapToInt(PricedLine::quantity).sum(),
                payment.amount(),
                at,
                new Purchase(
                        order.billing().items().linesIn(bill),
                        bill.discount(),
                        OrderEvents.ifPositive(bill.deliveryCost()),
                        current.storeName(),
                        current.storeAddress(),
                        current.toAddress(),
                        current.termsVersion(),
                        current.deliveryAddress(),
                        current.replaces(),
                        current.withdrawalDays(),
                        order.conditions().vatIn(payment.amount()),
                        OrderEvents.savings(order, bill),
                        OrderEvents.promoCode(order, bill),
                        order.checkout().giftMessage()));
    }

    /// Only the present step is republished, because an earlier pick-up code or tracking number is
    /// of no use.
    private void addFulfilment(List<Republished> events) {
        var at = order.progress().updatedAt();
        switch (order.status()) {
            case READY -> {
                var pickup = Objects.requireNonNull(order.handover().pickup());
                var item = "ORDER_READY " + pickup.collectBy().getEpochSecond();
                batch.settings
                        .fulfilment()
                        .store(pickup.storeId())
                        .ifPresent(store ->
                                events.add(
                                        new Republished(
                                                item, at, OrderEvents.ready(order, store, false))));
            }
            case SHIPPING -> {
                var shipment = Objects.requireNonNull(order.handover().shipment());
                events.add(
                        new Republished(
                                "ORDER_SHIPPED " + shipment.trackingNumber(),
                                at,
                                OrderEvents.shipped(order, shipment, false)));
            }
            case COLLECTED -> {
                var collectedAt = Objects.requireNonNull(order.handover().receivedAt());
                events.add(
                        new Republished(
                                "ORDER_COLLECTED",
                                collectedAt,
                                new OrderCollected(
                                        order.id(),
                                        order.version(),
                                        order.customerId(),
                                        collectedAt)));
            }
            default -> {}
        }
    }

    /// Refunds of equal amounts are numbered. The timeline deduplicates refunds by version, so each
    /// takes its adjustment's version, which no refund event has used.
    private void addRefunds(List<Republished> events) {
        var rules = new RefundRules(order, batch);
        Map<Long, Integer> counts = new HashMap<>();
        for (var refund : batch.refunds.of(order)) {
            if (refund.state() == RefundState.REFUNDED || refund.state() == RefundState.SETTLED) {
                int number = counts.merge(refund.amount(), 1, Integer::sum);
                var adjustment = rules.adjustmentOf(refund);
                long version = adjustment == null ? order.version() : adjustment.orderVersion();
                events.add(
                        new Republished(
                                "ORDER_REFUNDED " + refund.amount() + " " + number,
                                refund.since(),
                                rules.refundedEvent(refund, version)));
            }
        }
    }

    /// A request has several rows with the same time if it names several wines, or was received in
    /// parts.
    private void addWithdrawals(List<Republished> events) {
        var rules = new WithdrawalRules(order, batch);
        batch.withdrawals.of(order).stream()
                .collect(Collectors.groupingBy(Withdrawal::requestedAt))
                .forEach((at, parts) -> {
                    var first = parts.getFirst();
                    var units =
                            parts.stream()
                                    .collect(
                                            Collectors.toMap(
                                                    Withdrawal::productId,
                                                    Withdrawal::quantity,
                                                    Integer::sum,
                                                    LinkedHashMap::new))
                                    .entrySet()
                                    .stream()
                                    .map(it -> new OrderLine(it.getKey(), it.getValue()))
                                    .toList();
                    var open = new OpenWithdrawals(order, batch).requested();
                    var earlier =
                            open.stream().filter(it -> it.requestedAt().isBefore(at)).toList();
                    events.add(
                            new Republished(
                                    "WITHDRAWAL_CONFIRMED " + at.toEpochMilli(),
                                    at,
                                    rules.confirmation(
                                            units,
                                            first.reason(),
                                            at,
                                            open.containsAll(parts) ? earlier : null)));
                });
    }

    /// @param item the name of the event's email in the audit's `due-emails` list
    /// @param at the event time
    public record Republished(String item, Instant at, OrderEvent event) {}
}
