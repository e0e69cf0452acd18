package com.winemall.order.orders.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AdjustmentId;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.PublicHolidays;
import com.winemall.order.orders.core.refunds.Receipt;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One order with its rows, in memory. It has two bottles of Almaviva for 30,000 won each and a
/// Barolo for 20,000 won, with a discount of 1,000 won: the lines' shares are 750 and 250.
public final class StoredOrder {

    public static final OrderTimes TIMES = OrderTimes.STANDARD;
    public static final TimesToPay TIMES_TO_PAY =
            new TimesToPay(Duration.ofMinutes(5), Duration.ofMinutes(10));
    public static final PaymentSettings PAYMENTS = new PaymentSettings(100, Duration.ofMinutes(10));
    public static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    public static final Instant DUE = NOON.plus(TIMES_TO_PAY.paymentWindow());
    public static final OrderId ID = new OrderId(new UUID(0, 1));
    public static final CustomerId CUSTOMER = new CustomerId(new UUID(0, 2));
    public static final ProductId ALMAVIVA = new ProductId(new UUID(0, 3));
    public static final ProductId BAROLO = new ProductId(new UUID(0, 4));
    public static final long TOTAL = 79_000;
    public static final PaymentMode WON = new PaymentMode("KRW", false);
    public static final PaymentToken CARD = new PaymentToken("tok_ok");
    public static final Order.Cancellation BY_CUSTOMER =
            new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, "changed my mind");
    public static final Order.Cancellation BY_STAFF =
            new Order.Cancellation(CancelReason.OPERATOR, "broken");
    public static final ConsumerLaw LAW = new ConsumerLaw("KR", ZoneOffset.UTC, 7);
    public static final Shipment PARCEL = new Shipment("Vine Post", "1");
    public static final LocalizedText SEOUL = LocalizedText.of("Seoul", "서울");
    public static final Store STORE =
            new Store(new StoreId(new UUID(1, 1)), SEOUL, SEOUL, SEOUL, "104-81-00000");
    public static final Fulfilment TO_ADDRESS =
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "04524", "Seoul", null, "KR"));

    public Instant now = NOON;
    public PaymentMode mode = WON;
    public Vat vat = new Vat(null);
    public FulfilmentSettings fulfilment =
            new FulfilmentSettings(
                    true,
                    true,
                    Duration.ofDays(14),
                    List.of(STORE),
                    Tariff.flat(3_000, 100_000L, List.of()));
    public Order order;
    public Payment payment;

    /// Of the last change.
    public OrderBatch batch;

    public final Map<AdjustmentId, Adjustment> adjustments = new LinkedHashMap<>();
    public final Map<UUID, Refund> refunds = new LinkedHashMap<>();
    private @Nullable DuplicatePayment duplicatePayment;
    public final Map<String, OrderDispute> disputes = new LinkedHashMap<>();
    public final Map<UUID, Withdrawal> withdrawals = new LinkedHashMap<>();
    public final Map<OrderId, Order> replacements = new LinkedHashMap<>();

    /// Null unless this order is a replacement.
    public StoredOrder replaced;

    public ClosedDays closedDays = ClosedDays.NONE;
    public PublicHolidays publicHolidays = (_, _) -> false;
    public boolean isShippingStopped;
    public boolean hasUndecidedTransfer;
    public long undecidedAmount = Long.MAX_VALUE;

    /// The orders of the same shop, this one included. Rules can change those in its box.
    private List<StoredOrder> neighbours = new ArrayList<>(List.of(this));

    private int ids;

    public StoredOrder(Order order) {
        this.order = order;
    }

    public static StoredOrder anOrder() {
        return anOrder(null);
    }

    public static StoredOrder anOrder(Fulfilment requested) {
        return anOrder(requested, Checkout.NONE);
    }

    public static StoredOrder anOrder(Fulfilment requested, Checkout checkout) {
        var lines =
                List.of(LineItem.ordered(ALMAVIVA, 2, 29_000L), LineItem.ordered(BAROLO, 1, null));
        return new StoredOrder(
                Order.placed(
                        ID,
                        CUSTOMER,
                        lines,
                        WhenOutOfStock.CANCEL,
                        checkout,
                        requested,
                        TIMES,
                        NOON));
    }

    /// Returns an order of these lines that can be paid. Its delivery costs 3,000 won, and is free
    /// from 100,000 won.
    ///
    /// @param promoCodeMinimum null if the coupon has none
    public static StoredOrder anOrderOf(
            Fulfilment requested, long discount, Long promoCodeMinimum, PricedLine... lines) {
        return anOrder(requested).priced(discount, promoCodeMinimum, lines);
    }

    public StoredOrder priced(long discount, Long promoCodeMinimum, PricedLine... lines) {
        long subtotal = Stream.of(lines).mapToLong(it -> it.unitPrice() * it.quantity()).sum();
        long deliveryCost = order.fulfilment().address() != null && subtotal < 100_000 ? 3_000 : 0;
        return after(
                new OrderCompleted(
                        ID,
                        2,
                        CUSTOMER,
                        List.of(lines),
                        null,
                        subtotal,
                        discount,
                        subtotal - discount + deliveryCost,
                        false,
                        DUE,
                        promoCodeMinimum,
                        null,
                        null,
                        null,
                        null,
                        null));
    }

    /// Returns an order of twelve bottles for 20,000 won each, with 10 % off any twelve.
    public static StoredOrder aDozen() {
        return aDozenWith(null, 0);
    }

    /// @param code the terms of its promo code; null if the order does not know them
    public static StoredOrder aDozenWith(@Nullable PromoCodeTerms code, long codeDiscount) {
        var rule = new PriceTerms.Rule(LocalizedText.of("Any twelve"), 10, 12, WineSelection.ALL);
        long discount = 24_000 + codeDiscount;
        return anOrder(TO_ADDRESS)
                .after(
                        new OrderCompleted(
                                ID,
                                2,
                                CUSTOMER,
                                List.of(almaviva(12, 20_000)),
                                null,
                                240_000,
                                discount,
                                240_000 - discount,
                                false,
                                DUE,
                                null,
                                null,
                                null,
                                new PriceTerms(List.of(), List.of(rule), List.of(), code),
                                null,
                                null));
    }

    public static PricedLine almaviva(int quantity, long price) {
        return new PricedLine(ALMAVIVA, LocalizedText.of("Almaviva"), price, quantity);
    }

    public static PricedLine barolo(int quantity, long price) {
        return new PricedLine(BAROLO, LocalizedText.of("Barolo"), price, quantity);
    }

    public static StoredOrder anOrderOfASale(WhenOutOfStock whenOutOfStock) {
        return new StoredOrder(
                Order.ofSale(
                        ID,
                        CUSTOMER,
                        List.of(LineItem.ordered(ALMAVIVA, 2, null)),
                        new Placement.Terms(
                                whenOutOfStock == WhenOutOfStock.BACKORDER
                                        ? OrderOrigin.WAITLIST
                                        : OrderOrigin.ADMISSION,
                                whenOutOfStock,
                                new SaleId(new UUID(0, 5)),
                                null,
                                0),
                        TIMES,
                        NOON));
    }

    /// Its customer has ten minutes to pay.
    public static StoredOrder aWinOfABallot() {
        var terms =
                new Placement.Terms(
                        OrderOrigin.BALLOT,
                        WhenOutOfStock.CANCEL,
                        new SaleId(new UUID(0, 5)),
                        Duration.ofMinutes(10),
                        0);
        return new StoredOrder(
                Order.ofSale(
                        ID,
                        CUSTOMER,
                        List.of(LineItem.ordered(ALMAVIVA, 2, null)),
                        terms,
                        TIMES,
                        NOON));
    }

    public StoredOrder copy() {
        var copy = new StoredOrder(order);
        copy.now = now;
        copy.mode = mode;
        copy.fulfilment = fulfilment;
        copy.payment = payment;

        copy.ids = ids;
        copy.adjustments.putAll(adjustments);
        copy.refunds.putAll(refunds);
        copy.disputes.putAll(disputes);
        copy.withdrawals.putAll(withdrawals);
        copy.replacements.putAll(replacements);
        copy.closedDays = closedDays;
        return copy;
    }

    public StoredOrder beside(StoredOrder other) {
        neighbours = other.neighbours;
        neighbours.add(this);
        return this;
    }

    /// One transaction.
    public <R> R change(Function<LockedOrder, R> rule) {
        return changeWith(this, rule);
    }

    /// One transaction that has locked another order, too.
    public <R> R changeWith(StoredOrder other, Function<LockedOrder, R> rule) {
        var settings = new OrderSettings(TIMES, TIMES_TO_PAY, fulfilment, PAYMENTS, mode, LAW, vat);
        if (order.state().conditions() == null) {
            order.setConditions(settings.conditions(order.fulfilment(), now));
        }
        var sources =
                new OrderBatch.Sources(
                        _ ->
                                neighbours.stream()
                                        .flatMap(it -> Stream.ofNullable(it.payment))
                                        .toList(),
                        _ -> adjustments.values(),
                        _ -> refunds.values(),
                        _ -> disputes.values(),
                        _ -> withdrawals.values(),
                        _ -> Stream.ofNullable(duplicatePayment).toList(),
                        _ -> neighbours.stream().map(it -> reread(it.order)).toList(),
                        _ -> replacements.values(),
                        _ -> List.of(replaced.order),
                        () -> closedDays,
                        publicHolidays,
                        () -> isShippingStopped,
                        _ -> hasUndecidedTransfer ? Map.of(order.id(), undecidedAmount) : Map.of());
        batch =
                new OrderBatch(
                        now,
                        settings,
                        () -> new UUID(2, ++neighbours.getFirst().ids),
                        List.of(reread(order), reread(other.order)),
                        sources);
        var result = rule.apply(batch.get(order.id()));
        batch.finish();
        for (var changed : batch.changedOrders()) {
            neighbours.stream()
                    .filter(it -> it.order.id().equals(changed.id()))
                    .forEach(it -> it.order = changed);
        }
        batch.changedPayments().forEach(it -> stored(it.orderId()).payment = it);

        batch.changedAdjustments().forEach(it -> stored(it.orderId()).adjustments.put(it.id(), it));
        batch.changedRefunds().forEach(it -> stored(it.orderId()).refunds.put(it.id(), it));
        batch.changedDisputes().forEach(it -> disputes.put(it.dispute().id(), it));
        batch.changedWithdrawals().forEach(it -> withdrawals.put(it.id(), it));
        batch.duplicatePayments().forEach(it -> duplicatePayment = it);
        batch.placedOrders().forEach(it -> replacements.put(it.id(), it));
        return result;
    }

    private StoredOrder stored(OrderId id) {
        return neighbours.stream().filter(it -> it.order.id().equals(id)).findAny().orElseThrow();
    }

    public StoredOrder then(Consumer<LockedOrder> rule) {
        change(locked -> {
            rule.accept(locked);
            return locked;
        });
        return this;
    }

    public StoredOrder at(Instant time) {
        now = time;
        return this;
    }

    public StoredOrder after(OrderOutcome outcome) {
        return then(it -> it.apply(outcome));
    }

    public StoredOrder afterResponse(ProviderResponse response) {
        return then(it -> it.payment().applyResponse(payment, response));
    }

    public StoredOrder paymentRequested() {
        return after(completed(2, 1_000, 0));
    }

    /// The customer learns of the order by email.
    public StoredOrder offered() {
        var it = completed(2, 1_000, 0);
        return after(
                new OrderCompleted(
                        ID,
                        it.version(),
                        CUSTOMER,
                        it.lines(),
                        null,
                        it.subtotal(),
                        it.discount(),
                        it.total(),
                        true,
                        DUE,
                        null,
                        null,
                        null,
                        null,
                        null,
                        true));
    }

    public StoredOrder stopped(Instant from, Instant until) {
        closedDays = new ClosedDays(List.of(ClosedDays.Period.stop(from, until)));
        return this;
    }

    public StoredOrder paying() {
        if (order.status().awaitsSagaOutcome()) {
            paymentRequested();
        }
        return then(it -> assertThat(it.payment().start(CARD)).isPresent());
    }

    public StoredOrder authorized() {
        return paying().afterResponse(new Authorized("pay_1"));
    }

    public StoredOrder committed() {
        return after(new OrderStockCommitted(ID, 5, CUSTOMER));
    }

    public StoredOrder paid() {
        return authorized().committed().afterResponse(new Captured());
    }

    public StoredOrder delivered() {
        return paid().then(it -> it.shipping().ship(PARCEL)).then(it -> it.shipping().deliver());
    }

    public StoredOrder cancelled() {
        return then(it -> it.cancel(BY_CUSTOMER));
    }

    public StoredOrder due() {
        return at(order.progress().dueAt()).then(LockedOrder::handleDue);
    }

    public StoredOrder disputed(Dispute dispute) {
        return then(it -> it.disputes().update(List.of(dispute)));
    }

    public AdjustOrder.Outcome cancel(
            Order.Cancellation cancellation, ProductId wine, int quantity) {
        return change(it ->
                it.adjustments().cancel(List.of(new OrderLine(wine, quantity)), cancellation));
    }

    public AdjustOrder.Outcome refund(ProductId wine, int quantity, boolean restock) {
        var request =
                new AdjustOrder(
                        List.of(new OrderLine(wine, quantity)), null, "cork", "Sorry.", restock);
        return change(it -> it.adjustments().refund(request));
    }

    /// Returns the id of the withdrawal.
    public UUID requestWithdrawal(ProductId wine, int quantity) {
        var outcome =
                change(it ->
                        it.withdrawals().request(wine, quantity, WithdrawalReason.CHANGED_MIND));
        return ((WithdrawalRules.Outcome.Done) outcome).withdrawal().id();
    }

    public WithdrawalRules.Outcome receive(
            UUID withdrawal, Integer quantity, long deduction, boolean restock) {
        var line = new Receipt.Line(withdrawal, quantity, restock, null);
        return change(
                it -> it.receipts().receive(new Receipt(List.of(line), deduction, null, false)));
    }

    /// Closes the shop between these days after [#NOON], and goes to the first of them.
    public StoredOrder closed(int fromDay, int untilDay) {
        var periods = new ArrayList<>(closedDays.periods());
        periods.add(ClosedDays.Period.holiday(day(fromDay), day(untilDay)));
        closedDays = new ClosedDays(periods);
        return at(day(fromDay));
    }

    public static Instant day(int afterNoon) {
        return NOON.plus(Duration.ofDays(afterNoon));
    }

    /// The only event of the last change.
    public <E extends OrderEvent> E event(Class<E> type) {
        // A revised payment request accompanies every change of an unpaid order's total.
        var events =
                batch.events().stream()
                        .filter(it ->
                                type.isInstance(it)
                                        || !(it instanceof OrderEvent.PaymentRequestRevised))
                        .toList();
        assertThat(events).hasSize(1);
        return type.cast(events.getFirst());
    }

    public void assertUnchanged() {
        assertThat(
                        List.of(
                                batch.changedOrders(),
                                batch.changedPayments(),
                                batch.changedAdjustments(),
                                batch.changedRefunds(),
                                batch.changedDisputes(),
                                batch.changedWithdrawals(),
                                batch.refundLedgerEntries(),
                                batch.events()))
                .allMatch(List::isEmpty);
    }

    public static OrderCompleted completed(long version, long discount, long deliveryCost) {
        return completed(version, discount, deliveryCost, null);
    }

    public static OrderCompleted completed(
            long version, long discount, long deliveryCost, PriceTerms terms) {
        var lines =
                List.of(
                        new PricedLine(ALMAVIVA, LocalizedText.of("Almaviva"), 30_000, 2),
                        new PricedLine(BAROLO, LocalizedText.of("Barolo"), 20_000, 1));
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
                DUE,
                null,
                null,
                null,
                terms,
                null,
                null);
    }

    public static OrderCanceled canceled(long version, CancelReason reason) {
        return new OrderCanceled(ID, version, CUSTOMER, reason, List.of(), null, null, NOON);
    }

    public static Dispute dispute(DisputeStatus status) {
        return new Dispute("dp_1", status, TOTAL, "fraudulent", DUE, NOON);
    }

    /// Returns the order as it would be read after it was stored, without the marks of its changes.
    private static Order reread(Order order) {
        return new Order(order.state());
    }
}
