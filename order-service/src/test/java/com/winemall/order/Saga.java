package com.winemall.order;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.Shop.ALMAVIVA;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Plays the orchestrator: reads the events of orders from now on, and sends the outcomes that a
/// test chooses. Their versions grow from backordered to cancelled.
public final class Saga implements AutoCloseable {

    /// The service knows the customer of each order, and does not read the one in an outcome.
    public static final CustomerId ANY_CUSTOMER = new CustomerId(new UUID(0, 0));

    /// Only written to, so all tests share it.
    private static final TestTopic<OrderOutcome> OUTCOMES = TestTopic.open(Topics.ORDER_OUTCOMES);

    private final TestTopic<OrderEvent> events = TestTopic.open(Topics.ORDER_EVENTS);

    /// @param window how long the order can be paid from now on
    public static OrderCompleted completed(
            OrderId order,
            List<PricedLine> lines,
            long discount,
            long deliveryCost,
            Duration window) {
        return completed(order, lines, discount, deliveryCost, window, null);
    }

    public static OrderCompleted completed(
            OrderId order,
            List<PricedLine> lines,
            long discount,
            long deliveryCost,
            Duration window,
            @Nullable PriceTerms terms) {
        long subtotal = lines.stream().mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        long total = subtotal - discount + deliveryCost;
        var due = TestClock.now().plus(window).truncatedTo(ChronoUnit.MICROS);
        return new OrderCompleted(
                order,
                3,
                ANY_CUSTOMER,
                lines,
                null,
                subtotal,
                discount,
                total,
                false,
                due,
                null,
                null,
                null,
                terms,
                null,
                null);
    }

    public void send(OrderOutcome outcome) {
        OUTCOMES.send(outcome);
    }

    public void backorder(OrderId order, int position) {
        var until = TestClock.now().plusSeconds(60);
        send(
                new OrderBackordered(
                        order,
                        2,
                        ANY_CUSTOMER,
                        ALMAVIVA,
                        LocalizedText.of("Almaviva"),
                        position,
                        until));
    }

    /// Without a discount and a delivery cost.
    public void accept(OrderId order, PricedLine line, Duration window) {
        send(completed(order, List.of(line), 0, 0, window));
    }

    public void commitStock(OrderId order) {
        send(new OrderStockCommitted(order, 5, ANY_CUSTOMER));
    }

    public void settleStock(OrderAdjusted event) {
        send(new OrderStockAdjusted(event.orderId(), 6, ANY_CUSTOMER, event.version()));
    }

    public void cancel(OrderId order, CancelReason reason) {
        send(
                new OrderCanceled(
                        order, 9, ANY_CUSTOMER, reason, List.of(), null, null, TestClock.now()));
    }

    /// Waits for the first event of this type about the order.
    public <E extends OrderEvent> E await(OrderId order, Class<E> type) {
        return await(1, order, type).getFirst();
    }

    public <E extends OrderEvent> List<E> await(int count, OrderId order, Class<E> type) {
        return await(count, type, it -> it.orderId().equals(order));
    }

    public <E extends OrderEvent> E await(Class<E> type, Predicate<E> filter) {
        return await(1, type, filter).getFirst();
    }

    public <E extends OrderEvent> List<E> await(int count, Class<E> type, Predicate<E> filter) {
        var found = events.await(count, it -> type.isInstance(it) && filter.test(type.cast(it)));
        return found.stream().map(type::cast).toList();
    }

    /// Waits for the first event of this type about the order, which follows a retried request.
    public <E extends OrderEvent> E awaitAfterRetry(OrderId order, Class<E> type) {
        return awaitAsTimePasses()
                .until(() -> received(type, it -> it.orderId().equals(order)), it -> !it.isEmpty())
                .getFirst();
    }

    /// Those that have arrived so far.
    public <E extends OrderEvent> List<E> received(Class<E> type, Predicate<E> filter) {
        return events.messages().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(filter)
                .toList();
    }

    @Override
    public void close() {
        events.close();
    }
}
