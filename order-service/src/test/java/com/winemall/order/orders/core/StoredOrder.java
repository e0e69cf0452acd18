package com.winemall.order.orders.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.orders.core.PaymentProvider.Answer;
import com.winemall.order.orders.core.PaymentProvider.Authorized;
import com.winemall.order.orders.core.PaymentProvider.Captured;
import com.winemall.order.orders.core.PaymentProvider.Dispute;
import com.winemall.order.orders.core.PaymentProvider.DisputeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/// One order with its rows, in memory. It has two bottles of Almaviva for 30,000 won each and a
/// Barolo for 20,000 won, with a discount of 1,000 won: the lines' shares are 750 and 250.
public final class StoredOrder {

    public static final OrderTimes TIMES =
            new OrderTimes(
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(10),
                    Duration.ofDays(7),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(10),
                    Duration.ofSeconds(4));
    static final PaymentSettings PAYMENTS =
            new PaymentSettings(
                    Duration.ofSeconds(5),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(5),
                    100,
                    Duration.ofMinutes(10));
    static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    static final Instant DUE = NOON.plus(TIMES.paymentWindow());
    static final OrderId ID = new OrderId(new UUID(0, 1));
    static final CustomerId CUSTOMER = new CustomerId(new UUID(0, 2));
    static final ProductId ALMAVIVA = new ProductId(new UUID(0, 3));
    static final ProductId BAROLO = new ProductId(new UUID(0, 4));
    static final long TOTAL = 79_000;
    static final PaymentMode WON = new PaymentMode("KRW", false);
    static final PaymentToken CARD = new PaymentToken("tok_ok");
    static final Order.Cancellation BY_CUSTOMER =
            new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, "changed my mind");
    static final Order.Shipment PARCEL = new Order.Shipment("Vine Post", "1");
    static final LocalizedText SEOUL = new LocalizedText("서울", "Seoul");
    static final Store STORE =
            new Store(new StoreId(new UUID(1, 1)), SEOUL, SEOUL, SEOUL, "104-81-00000");
    static final Fulfilment TO_ADDRESS =
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "04524", "Seoul", null, "KR"));

    Instant now = NOON;
    PaymentMode mode = WON;
    FulfilmentSettings fulfilment =
            new FulfilmentSettings(
                    true, true, Duration.ofDays(14), List.of(STORE), 3_000, 100_000L);
    Order order;
    Payment payment;

    /// Of the last change.
    OrderBatch batch;

    final Map<ReductionId, Reduction> reductions = new LinkedHashMap<>();
    final Map<UUID, Refund> refunds = new LinkedHashMap<>();
    final Map<String, OrderDispute> disputes = new LinkedHashMap<>();
    private PaymentExtension extension;
    private int ids;

    StoredOrder(Order order) {
        this.order = order;
    }

    static StoredOrder anOrder() {
        return anOrder(null);
    }

    static StoredOrder anOrder(Fulfilment wanted) {
        var lines =
                List.of(LineItem.ordered(ALMAVIVA, 2, 29_000L), LineItem.ordered(BAROLO, 1, null));
        return new StoredOrder(
                Order.placed(
                        ID,
                        CUSTOMER,
                        lines,
                        WhenOutOfStock.CANCEL,
                        Order.Checkout.NONE,
                        wanted,
                        TIMES,
                        NOON));
    }

    static StoredOrder anOrderOfAnEvent(WhenOutOfStock whenOutOfStock) {
        return new StoredOrder(
                Order.ofSale(
                        ID,
                        CUSTOMER,
                        LineItem.ordered(ALMAVIVA, 2, null),
                        new Order.Terms(
                                whenOutOfStock == WhenOutOfStock.RESERVE
                                        ? OrderOrigin.QUEUE
                                        : OrderOrigin.ADMISSION,
                                whenOutOfStock,
                                new EventId(new UUID(0, 5)),
                                null),
                        TIMES,
                        NOON));
    }

    StoredOrder copy() {
        var copy = new StoredOrder(order);
        copy.now = now;
        copy.mode = mode;
        copy.fulfilment = fulfilment;
        copy.payment = payment;
        copy.extension = extension;
        copy.ids = ids;
        copy.reductions.putAll(reductions);
        copy.refunds.putAll(refunds);
        copy.disputes.putAll(disputes);
        return copy;
    }

    /// One transaction.
    <R> R change(Function<LockedOrder, R> rule) {
        var sources =
                new OrderBatch.Sources(
                        _ -> Stream.ofNullable(payment).toList(),
                        _ -> Stream.ofNullable(extension).toList(),
                        _ -> reductions.values(),
                        _ -> refunds.values(),
                        _ -> disputes.values());
        batch =
                new OrderBatch(
                        now,
                        new OrderSettings(TIMES, fulfilment, PAYMENTS, mode, ZoneOffset.UTC),
                        () -> new UUID(2, ++ids),
                        List.of(reread(order)),
                        sources);
        var result = rule.apply(batch.get(ID));
        batch.changedOrders().forEach(it -> order = it);
        batch.changedPayments().forEach(it -> payment = it);
        batch.changedExtensions().forEach(it -> extension = it);
        batch.changedReductions().forEach(it -> reductions.put(it.id(), it));
        batch.changedRefunds().forEach(it -> refunds.put(it.id(), it));
        batch.changedDisputes().forEach(it -> disputes.put(it.dispute().id(), it));
        return result;
    }

    StoredOrder then(Consumer<LockedOrder> rule) {
        change(locked -> {
            rule.accept(locked);
            return locked;
        });
        return this;
    }

    StoredOrder at(Instant time) {
        now = time;
        return this;
    }

    StoredOrder after(OrderOutcome outcome) {
        return then(it -> it.apply(outcome));
    }

    StoredOrder answered(Answer answer) {
        return then(it -> it.payment().settle(payment, answer));
    }

    StoredOrder accepted() {
        return after(completed(2, 1_000, 0));
    }

    StoredOrder paying() {
        if (order.status().isUndecided()) {
            accepted();
        }
        return then(it -> assertThat(it.payment().start(CARD)).isPresent());
    }

    StoredOrder authorized() {
        return paying().answered(new Authorized("pay_1"));
    }

    StoredOrder committed() {
        return after(new OrderStockCommitted(ID, 5, CUSTOMER));
    }

    StoredOrder paid() {
        return authorized().committed().answered(new Captured());
    }

    StoredOrder delivered() {
        return paid().then(it -> it.fulfilment().ship(PARCEL))
                .then(it -> it.fulfilment().deliver());
    }

    StoredOrder cancelled() {
        return then(it -> it.cancel(BY_CUSTOMER));
    }

    StoredOrder due() {
        return at(order.dueAt()).then(LockedOrder::handleDue);
    }

    StoredOrder disputed(Dispute dispute) {
        return then(it -> it.disputes().update(List.of(dispute)));
    }

    /// The only event of the last change.
    <E extends OrderEvent> E event(Class<E> type) {
        assertThat(batch.events()).hasSize(1);
        return type.cast(batch.events().getFirst());
    }

    void assertUnchanged() {
        assertThat(
                        List.of(
                                batch.changedOrders(),
                                batch.changedPayments(),
                                batch.changedExtensions(),
                                batch.changedReductions(),
                                batch.changedRefunds(),
                                batch.changedDisputes(),
                                batch.events()))
                .allMatch(List::isEmpty);
    }

    static OrderCompleted completed(long version, long discount, long deliveryCost) {
        var lines =
                List.of(
                        new PricedLine(ALMAVIVA, "Almaviva", 30_000, 2),
                        new PricedLine(BAROLO, "Barolo", 20_000, 1));
        return new OrderCompleted(
                ID,
                version,
                CUSTOMER,
                lines,
                null,
                80_000,
                discount,
                80_000 - discount + deliveryCost,
                false,
                DUE);
    }

    static OrderCanceled canceled(long version, CancelReason reason) {
        return new OrderCanceled(ID, version, CUSTOMER, reason, List.of(), null, null, NOON);
    }

    static Dispute dispute(DisputeStatus status) {
        return new Dispute("dp_1", status, TOTAL, "fraudulent", DUE, NOON);
    }

    /// Returns the order as it would be read after it was stored, without the marks of its changes.
    private static Order reread(Order order) {
        var state =
                new OrderState(
                        order.checkout(),
                        order.bill(),
                        order.status(),
                        order.version(),
                        order.updatedAt());
        ReflectionUtils.shallowCopyFieldState(
                Objects.requireNonNull(ReflectionTestUtils.getField(order, "state")), state);
        var placement = ReflectionTestUtils.getField(order, "placement");
        return new Order((Order.Placement) Objects.requireNonNull(placement), state);
    }
}
