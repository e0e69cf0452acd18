package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TIMES;
import static com.winemall.order.orders.core.StoredOrder.TIMES_TO_PAY;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOfASale;
import static com.winemall.order.orders.core.StoredOrder.canceled;
import static com.winemall.order.orders.core.StoredOrder.completed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LockedOrderTest {

    @Test
    void an_accepted_order_can_be_paid_until_its_deadline() {
        var it = anOrder().at(NOON.plusSeconds(3)).paymentRequested();

        var lines =
                List.of(
                        new LineItem(
                                ALMAVIVA,
                                LocalizedText.of("Almaviva"),
                                30_000,
                                2,
                                29_000L,
                                750,
                                0,
                                null,
                                0,
                                null,
                                0),
                        new LineItem(
                                BAROLO,
                                LocalizedText.of("Barolo"),
                                20_000,
                                1,
                                null,
                                250,
                                0,
                                null,
                                0,
                                null,
                                0));
        assertThat(it.order.bill()).isEqualTo(new Bill(lines, 80_000, 1_000, 0));
        assertThat(it.order)
                .extracting(
                        Order::status,
                        each -> each.deadline().paymentDueAt(),
                        each -> each.progress().dueAt(),
                        Order::version,
                        each -> each.progress().updatedAt())
                .containsExactly(OrderStatus.NOTPAYED, DUE, DUE, 2L, it.now);
        assertThat(it.batch.ordersToNotifyAbout()).containsExactly(it.order);
    }

    @Test
    void free_wine_is_sent_once_its_delivery_is_paid() {
        var it = anOrder().after(completed(2, 80_000, 3_000));

        assertThat(it.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        assertThat(it.order.total()).isEqualTo(3_000);
        assertThat(it.order.lines()).allMatch(line -> line.price() == 0);
    }

    @Test
    void a_duplicate_or_late_outcome_changes_nothing() {
        var it = anOrder().after(awaiting(3, 7));

        it.after(awaiting(3, 7)).assertUnchanged();
        it.after(completed(2, 0, 0)).assertUnchanged();
        it.after(completed(4, 0, 0)).after(awaiting(5, 1)).assertUnchanged();
        it.after(canceled(4, CancelReason.OPERATOR)).assertUnchanged();
        it.due().after(completed(6, 0, 0)).assertUnchanged();
        it.after(canceled(7, CancelReason.PAYMENT_TIMEOUT))
                .after(canceled(7, CancelReason.PAYMENT_TIMEOUT))
                .assertUnchanged();
    }

    @Test
    void a_backorder_shows_each_new_position() {
        var it = anOrder();

        assertThat(it.after(awaiting(2, 7)).order.status()).isEqualTo(OrderStatus.BACKORDERED);
        assertThat(it.after(awaiting(3, 1)).order.progress().position()).isEqualTo(1);
        assertThat(it.after(completed(4, 0, 0)).order.progress().position()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"29000, true", "30000, false", "31000, false", ", false"})
    void a_price_that_has_risen_since_the_customer_saw_it_is_reported(
            Long shownAmount, boolean isNotified) {
        assertThat(
                        new LineItem(
                                        ALMAVIVA,
                                        LocalizedText.of("Almaviva"),
                                        30_000,
                                        1,
                                        shownAmount,
                                        0,
                                        0,
                                        null,
                                        0,
                                        null,
                                        0)
                                .hasRisen())
                .isEqualTo(isNotified);
    }

    @Test
    void an_order_counts_as_rejected_only_if_it_ended_by_itself_before_it_could_be_paid() {
        assertThat(aGrantedRequest().after(canceled(2, CancelReason.STOCK_OUT)).order.wasRejected())
                .isTrue();
        assertThat(aGrantedRequest().paymentRequested().cancelled().order.wasRejected()).isFalse();
        assertThat(aGrantedRequest().cancelled().order.wasRejected()).isFalse();
        assertThat(anOrder().order.wasRejected()).isFalse();
    }

    @Test
    void a_customer_who_may_be_away_gets_longer_to_pay() {
        var request = placed(aGrantedRequest());

        assertThat(request.lines()).containsExactly(new OrderLine(ALMAVIVA, 2, 30_000L));
        assertThat(List.of(request, placed(anOrderOfASale(WhenOutOfStock.BACKORDER))))
                .allMatch(it -> it.paymentWindow().equals(TIMES_TO_PAY.unattendedPaymentWindow()));
        assertThat(List.of(placed(anOrder()), placed(anOrderOfASale(WhenOutOfStock.CANCEL))))
                .allMatch(it -> it.paymentWindow().equals(TIMES_TO_PAY.paymentWindow()));
    }

    @Test
    void only_an_order_that_is_sent_to_an_address_has_a_delivery_cost() {
        var onlySent = anOrder();
        onlySent.fulfilment =
                new FulfilmentSettings(
                        false, true, Duration.ZERO, List.of(), Tariff.flat(3_000, null, List.of()));

        assertThat(placed(anOrder(TO_ADDRESS)).delivery())
                .isEqualTo(DeliveryRate.flat(3_000, 100_000L));
        assertThat(placed(onlySent).delivery()).isEqualTo(DeliveryRate.flat(3_000, null));
        assertThat(List.of(placed(anOrder()), placed(anOrder(Fulfilment.pickup(STORE.id())))))
                .allMatch(it -> it.delivery() == null);
    }

    @ParameterizedTest
    @EnumSource
    void the_saga_can_end_an_order_for_every_reason(CancelReason reason) {
        var it = anOrder().after(canceled(2, reason));

        var status =
                switch (reason) {
                    case STOCK_OUT -> OrderStatus.STOCK_OUT;
                    case PAYMENT_TIMEOUT -> OrderStatus.TIMEOUT;
                    default -> OrderStatus.CANCELLED;
                };
        assertThat(it.order)
                .extracting(
                        Order::status,
                        each -> each.progress().reason(),
                        each -> each.progress().dueAt())
                .containsExactly(status, reason, null);
        assertThat(it.batch.compensated()).containsExactly(it.order);
    }

    @Test
    void a_cancellation_during_the_saga_is_kept_after_the_outcome() {
        var it = anOrder().cancelled();
        var request = it.event(OrderCancelRequested.class);

        it.at(NOON.plusSeconds(9)).after(awaiting(2, 1)).after(completed(3, 0, 0));

        assertThat(request)
                .isEqualTo(
                        new OrderCancelRequested(
                                ID,
                                2,
                                CancelReason.CUSTOMER_REQUEST,
                                "changed my mind",
                                NOON,
                                null));
        assertThat(it.order)
                .extracting(
                        Order::status,
                        each -> each.deadline().paymentDueAt(),
                        each -> each.progress().dueAt())
                .containsExactly(OrderStatus.PENDING, null, NOON.plusSeconds(30));
        assertThat(it.due().batch.events())
                .hasExactlyElementsOfTypes(OrderPlaced.class, OrderCancelRequested.class);
    }

    @Test
    void an_ended_order_is_published_until_the_saga_has_ended() {
        var it = anOrder().paymentRequested().cancelled();
        long version = it.order.version();

        assertThat(it.order.progress().dueAt()).isEqualTo(NOON.plusSeconds(30));
        assertThat(it.due().event(OrderCancelRequested.class).version()).isEqualTo(version);
        assertThat(it.after(canceled(3, CancelReason.OPERATOR)).order)
                .extracting(
                        each -> each.progress().reason(),
                        each -> each.progress().dueAt(),
                        Order::version)
                .containsExactly(CancelReason.CUSTOMER_REQUEST, null, version);
        assertThat(it.batch.ordersToNotifyAbout()).isEmpty();
    }

    @Test
    void an_order_can_be_cancelled_once_until_it_is_sent_or_collected() {
        for (var it : List.of(anOrder(), anOrder().paymentRequested(), anOrder().paid(), ready())) {
            assertThat(cancel(it)).isInstanceOf(CancellationOutcome.Done.class);
            assertThat(cancel(it)).isInstanceOf(CancellationOutcome.AlreadyCancelled.class);
            it.assertUnchanged();
        }
        for (var it :
                List.of(
                        anOrder().paying(),
                        anOrder().delivered(),
                        anOrder().paymentRequested().due())) {
            assertThat(cancel(it)).isInstanceOf(CancellationOutcome.NotPossible.class);
            it.assertUnchanged();
        }
    }

    @Test
    void only_its_customer_cancels_an_order_as_a_customer() {
        var order = anOrder().order;

        assertThat(order.placement().cancellationBy(CUSTOMER, null, null).reason())
                .isEqualTo(CancelReason.CUSTOMER_REQUEST);
        assertThat(
                        order.placement()
                                .cancellationBy(new CustomerId(ID.value()), null, null)
                                .reason())
                .isEqualTo(CancelReason.OPERATOR);
    }

    @Test
    void an_unpaid_order_ends_at_its_deadline_and_not_before() {
        var it = anOrder().paymentRequested();

        assertThat(it.at(DUE.minusMillis(1)).then(LockedOrder::handleDue).batch.events()).isEmpty();
        assertThat(it.due().batch.events()).containsExactly(new PaymentTimedOut(ID, 3, DUE));
        assertThat(it.due().batch.events()).containsExactly(new PaymentTimedOut(ID, 3, DUE));
    }

    @Test
    void an_order_that_is_not_collected_ends_and_its_money_is_refunded() {
        var it = ready().due();

        assertThat(it.now).isEqualTo(NOON.plus(Duration.ofDays(14)));
        assertThat(it.event(OrderCancelRequested.class).reason()).isEqualTo(CancelReason.OVERDUE);
        assertThat(it.payment.status()).isEqualTo(PaymentStatus.RETURNING);
    }

    @Test
    void an_unacknowledged_order_is_published_again_and_less_often_while_it_is_backordered() {
        var it = anOrder();
        var first = placed(it);

        assertThat(it.due().batch.events()).containsExactly(first);
        assertThat(it.order)
                .extracting(Order::version, each -> each.progress().dueAt())
                .containsExactly(1L, NOON.plusSeconds(60));
        assertThat(it.after(awaiting(2, 1)).due().order.progress().dueAt())
                .isEqualTo(NOON.plusSeconds(30 + 600 + 600));
    }

    @Test
    void stock_is_committed_only_for_an_order_that_is_being_paid() {
        assertThatThrownBy(() -> anOrder().paymentRequested().committed())
                .isInstanceOf(IllegalStateException.class);
        anOrder().paid().after(new OrderStockCommitted(ID, 6, CUSTOMER)).assertUnchanged();
    }

    private static OrderPlaced placed(StoredOrder it) {
        return it.then(locked -> locked.batch().place(it.order)).event(OrderPlaced.class);
    }

    private static CancellationOutcome cancel(StoredOrder it) {
        return it.change(locked -> locked.cancel(BY_CUSTOMER));
    }

    @Test
    void an_order_keeps_the_first_terms_that_its_customer_accepted() {
        var stored =
                aGrantedRequest()
                        .paymentRequested()
                        .then(it -> {
                            it.acceptTerms("2026-01");
                            it.acceptTerms("2026-02");
                        });

        assertThat(stored.order.checkout().termsVersion()).isEqualTo("2026-01");
    }

    private static StoredOrder ready() {
        return anOrder().paid().then(it -> it.pickup().ready(null, "012345"));
    }

    private static StoredOrder aGrantedRequest() {
        return new StoredOrder(
                Order.ofSale(
                        ID,
                        CUSTOMER,
                        List.of(LineItem.agreed(ALMAVIVA, 2, 30_000)),
                        new Placement.Terms(
                                OrderOrigin.ALLOCATION_REQUEST,
                                WhenOutOfStock.CANCEL,
                                null,
                                null,
                                0),
                        TIMES,
                        NOON));
    }

    private static OrderBackordered awaiting(long version, int position) {
        return new OrderBackordered(
                ID, version, CUSTOMER, ALMAVIVA, LocalizedText.of("Almaviva"), position, DUE);
    }

    @Test
    void wine_that_a_deleted_account_would_collect_is_refunded() {
        var preparing = anOrder(Fulfilment.pickup(StoredOrder.STORE.id())).paid();
        var ready = anOrder().paid().then(it -> it.pickup().ready(null, "123456"));

        var withoutChoice = anOrder().paid();
        withoutChoice.fulfilment =
                new FulfilmentSettings(
                        true,
                        false,
                        Duration.ofDays(14),
                        List.of(StoredOrder.STORE),
                        Tariff.flat(0, null, List.of()));

        var withoutAddress = anOrder().paid();

        for (var stored : List.of(preparing, ready, withoutChoice, withoutAddress)) {
            stored.then(LockedOrder::customerDeleted);

            assertThat(stored.order.status()).isEqualTo(OrderStatus.CANCELLED);
            assertThat(stored.payment.status()).isEqualTo(PaymentStatus.RETURNING);
        }
    }

    @Test
    void a_paid_parcel_of_a_deleted_account_is_still_sent() {
        anOrder(StoredOrder.TO_ADDRESS).paid().then(LockedOrder::customerDeleted).assertUnchanged();
    }

    @Test
    void a_packed_order_is_cancelled_only_by_staff() {
        var stored = anOrder(StoredOrder.TO_ADDRESS).paid().then(it -> it.shipping().pack());
        var oneBottle = List.of(new OrderLine(StoredOrder.BAROLO, 1));

        stored.cancelled().assertUnchanged();
        stored.then(it -> it.adjustments().cancel(oneBottle, StoredOrder.BY_CUSTOMER))
                .assertUnchanged();
        stored.then(it -> it.cancel(new Order.Cancellation(CancelReason.OPERATOR, null)));

        assertThat(stored.order.status()).isEqualTo(OrderStatus.CANCELLED);
    }

    @Test
    void the_notes_of_staff_stay_with_the_order_and_in_its_resent_event() {
        var cancellation =
                new Order.Cancellation(CancelReason.OPERATOR, "fraud?", "Please call us.");
        var stored = anOrder().paid().then(it -> it.cancel(cancellation));
        var first = stored.event(OrderCancelRequested.class);

        assertThat(first.message()).isEqualTo("Please call us.");
        assertThat(stored.order.progress().cancellation()).isEqualTo(cancellation);
        assertThat(stored.due().event(OrderCancelRequested.class)).isEqualTo(first);
    }

    @Test
    void an_order_that_an_operator_cancels_at_its_saga_gets_the_words_too() {
        var outcome =
                new OrderCanceled(
                        ID,
                        2,
                        CUSTOMER,
                        CancelReason.OPERATOR,
                        List.of(),
                        null,
                        "stuck",
                        NOON,
                        "Sorry.",
                        null);

        assertThat(anOrder().after(outcome).order.progress().cancellation())
                .isEqualTo(new Order.Cancellation(CancelReason.OPERATOR, "stuck", "Sorry."));
    }

    @Test
    void customers_cannot_write_words_into_their_own_email() {
        assertThat(anOrder().order.placement().cancellationBy(CUSTOMER, "why", "a link").message())
                .isNull();
    }

    @Test
    void no_step_of_a_payment_is_taken_in_another_status() {
        var paid = anOrder().paid().order;

        assertThatIllegalStateException().isThrownBy(paid::startPaying);
        assertThatIllegalStateException().isThrownBy(() -> paid.authorize(StoredOrder.DUE));
        assertThatIllegalStateException().isThrownBy(paid::failPayment);
        assertThatIllegalStateException().isThrownBy(() -> paid.markPaid(false));
        assertThat(paid.status()).isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void an_ended_order_is_only_partly_back_if_it_has_written_bottles_off() {
        var whole = anOrder().paid();
        var broken = anOrder().paid();
        broken.refund(StoredOrder.BAROLO, 1, false);
        var canceled = StoredOrder.canceled(9, CancelReason.CUSTOMER_REQUEST);

        assertThat(whole.cancelled().after(canceled).batch.partlyRestocked()).isEmpty();
        assertThat(broken.cancelled().after(canceled).batch.partlyRestocked()).hasSize(1);
    }

    @Test
    void an_order_keeps_the_note_of_staff_who_have_cancelled_it() {
        var silent = new Order.Cancellation(CancelReason.OPERATOR, null);
        var noted = anOrder().paid().then(order -> order.cancel(StoredOrder.BY_STAFF));

        assertThat(noted.order.progress().cancellation()).isEqualTo(StoredOrder.BY_STAFF);
        assertThat(
                        anOrder()
                                .paid()
                                .then(order -> order.cancel(silent))
                                .order
                                .progress()
                                .cancellation())
                .isNull();
    }

    @Test
    void an_unacknowledged_cancellation_is_requested_again_after_each_delay() {
        var ending = anOrder().at(StoredOrder.day(1)).cancelled();
        assertThat(ending.order.progress().dueAt()).isAfter(ending.now);

        assertThat(ending.due().order.progress().dueAt()).isAfter(ending.now);
    }

    @Test
    void the_order_of_a_deleted_account_loses_its_address_and_the_note_of_staff() {
        var ended = anOrder(StoredOrder.TO_ADDRESS).paid();
        ended.then(order -> order.cancel(StoredOrder.BY_STAFF));

        ended.then(LockedOrder::erasePersonalData);

        assertThat(ended.order.fulfilment()).isNull();
        assertThat(ended.order.progress().cancellation().note()).isNull();
    }

    @Test
    void the_order_of_a_deleted_account_loses_its_gift_message() {
        var checkout = new Checkout(null, null, null, null, null, null, "For Jun", null);
        var ended = anOrder(StoredOrder.TO_ADDRESS, checkout).cancelled();

        ended.then(LockedOrder::erasePersonalData);

        assertThat(ended.order.checkout().giftMessage()).isNull();
    }
}
