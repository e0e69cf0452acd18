package com.winemall.order.orders.storage;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.orders.disputes.DisputeRepository;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.order.orders.withdrawals.WithdrawalRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/// Orders and their rows are read from PostgreSQL as the rules left them. Each test rolls back, so
/// that no job sees its orders.
@OrderServiceTest
class OrderRoundTripIT {

    private static final Order.Staff MINA = new Order.Staff(CUSTOMER, "Mina");

    @Autowired private TransactionTemplate transactions;
    @Autowired private OrderRepository orders;
    @Autowired private OrderChildRepository<Adjustment> adjustments;
    @Autowired private RefundRepository refunds;
    @Autowired private DisputeRepository disputes;
    @Autowired private WithdrawalRepository withdrawals;

    static Stream<Named<StoredOrder>> newOrders() {
        var checkout =
                new Checkout(
                        new PromoCode("SPRING"),
                        "hash",
                        "7",
                        19,
                        "00-trace",
                        MINA,
                        "For Jun",
                        new PriceRequest(List.of(), List.of(), true));
        return Stream.of(
                named("plain checkout", anOrder()),
                named("checkout with every option", anOrder(TO_ADDRESS, checkout)),
                named("waitlist", StoredOrder.anOrderOfASale(WhenOutOfStock.BACKORDER)),
                named("ballot", StoredOrder.aWinOfABallot()),
                named("replacement", replacement()),
                named("reinstatement with a discount", reinstatement()));
    }

    @ParameterizedTest
    @MethodSource("newOrders")
    void a_new_order_is_read_as_it_was_created(StoredOrder created) {
        follow(created);
    }

    @Test
    void a_delivered_order_is_read_back_after_each_step() {
        follow(
                anOrder(TO_ADDRESS),
                StoredOrder::paymentRequested,
                StoredOrder::paying,
                it -> it.afterResponse(new Authorized("pay_1")),
                StoredOrder::committed,
                it -> it.afterResponse(new Captured()),
                it -> it.then(locked -> locked.holds().holdForReview()),
                it -> it.then(locked -> locked.holds().endReview()),
                it -> it.cancel(BY_STAFF, BAROLO, 1),
                it -> it.then(locked -> locked.box().pack()),
                it -> it.then(locked -> locked.box().ship(PARCEL)),
                it -> it.then(locked -> locked.box().undoShipment()),
                it -> it.then(locked -> locked.box().ship(PARCEL)),
                it -> it.then(locked -> locked.box().deliver()),
                it -> it.requestWithdrawal(ALMAVIVA, 1),
                it -> it.disputed(StoredOrder.dispute(DisputeStatus.OPEN)),
                it -> it.then(locked -> locked.erasePersonalData()));
    }

    @Test
    void a_cancelled_pickup_is_read_back_after_each_step() {
        follow(
                anOrder(Fulfilment.pickup(STORE.id())),
                StoredOrder::paymentRequested,
                OrderRoundTripIT::chooseTransfer,
                it -> it.then(locked -> locked.offlinePayment().record(money(), true)),
                StoredOrder::committed,
                it -> it.then(locked -> locked.pickup().ready(null, "123456")),
                it -> it.then(locked -> locked.cancel(BY_STAFF)));
    }

    @SafeVarargs
    private void follow(StoredOrder stored, Consumer<StoredOrder>... steps) {
        // The first transaction gives a new order its conditions.
        stored.then(_ -> {});
        transactions.executeWithoutResult(transaction -> {
            transaction.setRollbackOnly();
            orders.insert(List.of(stored.order));
            assertIsStored(stored.order);
            for (var step : steps) {
                step.accept(stored);
                assertThat(stored.batch.affectedOrders()).containsExactly(ID);
                storeAndCompare(stored);
            }
        });
    }

    private void storeAndCompare(StoredOrder stored) {
        var batch = stored.batch;
        orders.update(batch.changedOrders(), batch.changedPayments());
        assertIsStored(stored.order);
        assertThat(orders.lockPayments(Set.of(ID)))
                .isEqualTo(Stream.ofNullable(stored.payment).toList());

        storeAndCompare(adjustments, batch.changedAdjustments());
        storeAndCompare(refunds, batch.changedRefunds());
        storeAndCompare(disputes, batch.changedDisputes());
        storeAndCompare(withdrawals, batch.changedWithdrawals());
    }

    private static <T> void storeAndCompare(OrderChildRepository<T> repository, List<T> rows) {
        repository.store(rows);
        assertThat(repository.of(Set.of(ID))).containsAll(rows);
    }

    private void assertIsStored(Order order) {
        assertThat(orders.find(order.id()).orElseThrow().state()).isEqualTo(order.state());
    }

    private static StoredOrder replacement() {
        var first = anOrder(TO_ADDRESS).delivered();
        first.change(
                it -> it.replacements().place(List.of(new OrderLine(BAROLO, 1)), MINA, Map.of()));
        return new StoredOrder(first.batch.placedOrders().getFirst());
    }

    private static StoredOrder reinstatement() {
        var rule = new PriceTerms.Rule(LocalizedText.of("Any three"), 1, 3, WineSelection.ALL);
        var terms = new PriceTerms(List.of(), List.of(rule), List.of());
        var lapsed = anOrder(TO_ADDRESS).after(StoredOrder.completed(2, 1_000, 0, terms));
        chooseTransfer(lapsed);

        lapsed.due().after(StoredOrder.canceled(5, CancelReason.PAYMENT_TIMEOUT));
        lapsed.change(it ->
                it.reinstatement()
                        .place(money(), MINA, Duration.ofDays(2), Map.of(ALMAVIVA, 2, BAROLO, 1)));
        var successor = lapsed.batch.placedOrders().getFirst();
        assertThat(successor.billing().basis().priceTerms()).isEqualTo(terms);
        return new StoredOrder(successor);
    }

    private static void chooseTransfer(StoredOrder stored) {
        var choice =
                new OfflinePaymentRules.Choice(
                        PaymentMethod.TRANSFER, Duration.ofDays(3), "123456", null, "7", 19, null);
        stored.then(it -> it.offlinePayment().choose(choice));
    }

    private static OfflinePaymentRules.NewEntry money() {
        return new OfflinePaymentRules.NewEntry(
                UUID.randomUUID(),
                MoneyEntry.Kind.RECEIVED,
                MoneyEntry.Means.CASH,
                StoredOrder.TOTAL,
                "Mina");
    }
}
