package com.winemall.order.orders.core.rules;

import static com.winemall.contracts.order.PaymentMethod.AT_PICKUP;
import static com.winemall.contracts.order.PaymentMethod.TRANSFER;
import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.day;
import static com.winemall.order.orders.core.order.OrderStatus.CANCELLED;
import static com.winemall.order.orders.core.order.OrderStatus.NOTPAYED;
import static com.winemall.order.orders.core.order.OrderStatus.PREPARING;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.OrderEvent.ReadinessUndone;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.MoneyEntry.Kind;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.order.orders.core.payments.UndonePayment;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.order.orders.core.rules.ReinstatementRules.Outcome.NotPossible;
import com.winemall.order.orders.core.rules.ReinstatementRules.Outcome.Placed;
import com.winemall.order.orders.web.DisplayStatus;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.delivery.VatRateChange;
import com.winemall.settings.sections.Vat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OfflinePaymentRulesTest {

    /// Chosen on a Sunday: three banking days, one for staff, and the night.
    private static final Instant TRANSFER_DUE = Instant.parse("2026-03-06T09:00:00Z");

    private static final String CODE = "123456";
    private static final PromoCode COUPON = new PromoCode("WELCOME");
    private static final Order.Staff MINA = new Order.Staff(CUSTOMER, "Mina");

    /// What is left of the total after a refund of 9,000 won.
    private static final long REMAINING_TOTAL = 70_000;

    private static final Fulfilment IN_STORE = Fulfilment.pickup(StoredOrder.STORE.id());

    private StoredOrder stored = StoredOrder.anOrder(IN_STORE).paymentRequested();

    @Test
    void a_pickup_takes_no_missing_money_while_it_could_not_hand_the_order_over() {
        withdraw(paidAndRefundedInPart());
        stored.isShippingStopped = true;

        assertThat(payAtPickup(CODE, REMAINING_TOTAL))
                .satisfies(refusedFor(Obstacle.SHIPPING_STOPPED));

        assertMoney(OrderStatus.PREPARING, REMAINING_TOTAL, 0);
    }

    @Test
    void the_customer_is_notified_of_the_method_and_its_deadline() {
        choose(AT_PICKUP, null);

        var seoul = StoredOrder.SEOUL;
        assertThat(stored.batch.events().getLast())
                .isEqualTo(
                        new PaymentMethodChosen(
                                ID,
                                stored.order.version(),
                                CUSTOMER,
                                AT_PICKUP,
                                TOTAL,
                                day(3),
                                CODE,
                                seoul,
                                seoul,
                                seoul,
                                day(0),
                                stored.order.lines().stream().map(LineItem::priced).toList()));
        assertThat(stored.order.checkout().confirmedAge()).isEqualTo(19);
        assertThat(stored.order.checkout().termsVersion()).isEqualTo("7");
    }

    @Test
    void choosing_again_never_prolongs_the_hold() {
        chosen(AT_PICKUP).at(day(2));

        for (var method : List.of(AT_PICKUP, TRANSFER, AT_PICKUP, TRANSFER, AT_PICKUP)) {
            assertThat(choose(method, null)).isEmpty();
        }

        assertThat(choose(TRANSFER, null)).containsInstanceOf(PayOrder.Outcome.MethodIsFixed.class);
        stored.then(it -> it.extension().request(false)).assertUnchanged();
        assertThat(stored.due().event(PaymentTimedOut.class).dueAt()).isEqualTo(day(3));
        assertThat(stored.order.dispatch().code()).isNull();
    }

    @Test
    void a_change_of_the_store_is_announced_until_the_choices_are_used_up() {
        var other = inAnotherStore();
        chosen(AT_PICKUP);

        for (var requested : List.of(other, IN_STORE, other, IN_STORE)) {
            stored.then(it -> it.fulfilment().choose(requested));
            assertThat(stored.batch.events()).hasExactlyElementsOfTypes(PaymentMethodChosen.class);
        }
        stored.then(it -> it.fulfilment().choose(other));

        assertThat(stored.order.fulfilment()).isEqualTo(other);
        assertThat(stored.batch.events()).isEmpty();
    }

    @Test
    void a_method_is_not_chosen_for_more_than_the_total_that_was_shown() {
        var sent = StoredOrder.TO_ADDRESS;

        assertThat(choose(TRANSFER, null, TOTAL - 1))
                .containsInstanceOf(PayOrder.Outcome.TotalIncreased.class);
        assertThat(choose(TRANSFER, sent, TOTAL))
                .containsInstanceOf(PayOrder.Outcome.TotalIncreased.class);
        stored.assertUnchanged();
        assertThat(choose(TRANSFER, sent, TOTAL + 3_000)).isEmpty();
    }

    @Test
    void closed_days_do_not_count() {
        stored.closed(0, 2);
        assertThat(chosen(AT_PICKUP).order.deadline().paymentDueAt()).isEqualTo(day(5));

        stored.closed(4, 8).due();

        assertThat(stored.order.deadline().paymentDueAt()).isEqualTo(day(9));
    }

    @Test
    void an_order_that_is_paid_at_pick_up_is_not_sent() {
        assertThat(choose(AT_PICKUP, TO_ADDRESS))
                .containsInstanceOf(PayOrder.Outcome.PickupRequired.class);
        stored.assertUnchanged();

        chosen(AT_PICKUP).then(it -> it.fulfilment().choose(TO_ADDRESS)).assertUnchanged();
        stored.then(it -> it.payment().checkOut(TO_ADDRESS, null, null)).assertUnchanged();

        choose(TRANSFER, TO_ADDRESS);
        assertThat(stored.event(PaymentMethodChosen.class).amount()).isEqualTo(TOTAL + 3_000);
        assertThat(stored.order.dispatch().code()).isNull();
    }

    @Test
    void the_bottles_leave_only_with_the_money_and_the_committed_stock() {
        chosen(AT_PICKUP);
        assertThat(collect()).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(payAtPickup("000000", TOTAL)).isEqualTo(new Outcome.WrongCode());
        assertThat(payAtPickup(CODE, TOTAL - 1)).isInstanceOf(Outcome.AmountDiffers.class);
        assertMoney(NOTPAYED, TOTAL, 0);

        payAtPickup(CODE, TOTAL);
        assertThat(stored.batch.events().getLast()).isInstanceOf(PaymentAuthorized.class);
        assertThat(stored.batch.events()).map(it -> it.version()).doesNotHaveDuplicates();
        assertThat(collect()).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(stored.committed().event(OrderPaid.class).total()).isEqualTo(TOTAL);
        assertThat(stored.batch.requestedPaymentSteps()).isEmpty();
        collect();

        assertMoney(OrderStatus.COLLECTED, 0, 0);
    }

    @Test
    void no_money_is_taken_for_bottles_that_cannot_be_handed_over() {
        chosen(AT_PICKUP).then(each -> each.holds().holdForReview());
        assertThat(payAtPickup(CODE, TOTAL)).satisfies(heldFor(FulfilmentHold.REVIEW));

        stored.then(each -> each.holds().endReview());
        for (int i = 0; i < Pickup.WRONG_CODES_MAX; i++) {
            payAtPickup("000000", TOTAL);
        }
        assertThat(payAtPickup(CODE, TOTAL)).isInstanceOf(Outcome.TooManyWrongCodes.class);

        stored.at(day(3));
        assertThat(payAtPickup(CODE, TOTAL)).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertMoney(NOTPAYED, TOTAL, 0);
    }

    @Test
    void too_little_leaves_the_order_open_and_too_much_is_repaid() {
        chosen(TRANSFER);
        receive(70_000);
        assertThat(((OfflinePaymentRecorded) stored.batch.events().getFirst()).missing())
                .isEqualTo(9_000);
        assertMoney(NOTPAYED, 9_000, 0);

        receive(10_000);
        stored.committed();
        assertMoney(PREPARING, 0, 1_000);
        assertThat(stored.payment.amount()).isEqualTo(TOTAL);

        record(entry(Kind.REPAID, 1_001), true).assertUnchanged();
        record(entry(Kind.REPAID, 1_000), false);
        assertMoney(PREPARING, 0, 0);
    }

    @Test
    void a_second_payment_counts_only_if_staff_insist() {
        record(paid(), true).assertUnchanged();
        record(entry(Kind.RECEIVED, TOTAL), false).assertUnchanged();

        var second = receive(TOTAL);
        assertMoney(PREPARING, 0, TOTAL);

        withdraw(second);
        assertMoney(PREPARING, 0, 0);
    }

    @Test
    void late_money_revives_no_order() {
        chosen(TRANSFER);
        receive(9_000);
        stored.at(TRANSFER_DUE);
        receive(70_000);

        stored.due();

        assertMoney(OrderStatus.TIMEOUT, 0, TOTAL);
        assertThat(stored.payment).isNull();
    }

    @Test
    void a_part_is_refunded_if_the_customer_pays_by_card() {
        chosen(TRANSFER);
        receive(9_000);

        stored.paid();

        assertMoney(PREPARING, 0, 9_000);
        assertThat(stored.payment.isOffline()).isFalse();
    }

    @Test
    void a_part_is_refunded_if_the_account_is_deleted() {
        chosen(TRANSFER);
        receive(9_000);

        stored.then(LockedOrder::customerDeleted);

        assertMoney(CANCELLED, 0, 9_000);
    }

    @Test
    void money_that_arrives_during_a_card_payment_pays_if_the_card_is_declined() {
        chosen(TRANSFER).paying();
        receive(TOTAL);

        stored.afterResponse(new PaymentProvider.Declined("no funds")).due().committed();

        assertMoney(PREPARING, 0, 0);
        assertThat(stored.payment.method()).isEqualTo(TRANSFER);
    }

    @Test
    void a_failed_attempt_by_card_is_closed_at_the_provider_without_delaying_the_order() {
        chosen(TRANSFER).paying().afterResponse(new PaymentProvider.NotProcessed("timed out"));
        receive(TOTAL);
        stored.committed().afterResponse(new PaymentProvider.Unknown("down"));

        assertMoney(PREPARING, 0, 0);
        assertThat(stored.payment.dueAt()).isNotNull();

        stored.afterResponse(new PaymentProvider.Voided());

        assertThat(stored.payment.status()).isEqualTo(PaymentStatus.CAPTURED);
        assertThat(stored.payment.dueAt()).isNull();
    }

    @Test
    void a_card_that_was_charged_unnoticed_is_refunded_once_after_a_transfer() {
        var provider = new InMemoryPaymentProvider();
        var steps = new PaymentSteps(provider, null, new PaymentMode("KRW", false), () -> day(0));
        chosen(TRANSFER).paying().afterResponse(new PaymentProvider.NotProcessed("timed out"));
        provider.chargeLate(ID, TOTAL);
        receive(TOTAL);
        stored.committed();

        steps.next(stored.payment);
        stored.afterResponse(steps.next(stored.payment));

        assertThat(provider.booksOf(ID).returned()).isEqualTo(TOTAL);
        assertThat(stored.payment.dueAt()).isNull();
        assertMoney(PREPARING, 0, 0);
    }

    @Test
    void a_rejected_refund_of_such_a_card_is_requested_again_later_as_a_new_attempt() {
        chosen(TRANSFER).paying().afterResponse(new PaymentProvider.NotProcessed("timed out"));
        receive(TOTAL);

        stored.committed().afterResponse(new PaymentProvider.RefundRejected("balance too low"));

        var delay = stored.batch.settings.payments().refundRetryDelay();
        assertThat(stored.payment)
                .extracting(Payment::attempt, Payment::failures, Payment::dueAt)
                .containsExactly(3, 1, stored.batch.now.plus(delay));
    }

    @Test
    void the_provider_is_not_called_for_an_order_that_never_tried_a_card() {
        paid();

        assertThat(stored.payment.dueAt()).isNull();
    }

    @Test
    void an_order_that_shrinks_to_its_money_is_paid() {
        chosen(TRANSFER);
        receive(60_000);

        stored.cancel(StoredOrder.BY_CUSTOMER, StoredOrder.BAROLO, 1);
        stored.due().committed();

        assertMoney(PREPARING, 0, 750);
    }

    @Test
    void lost_stock_makes_a_refund_that_waits_for_staff() {
        chosen(TRANSFER);
        receive(TOTAL);

        stored.after(StoredOrder.canceled(5, CancelReason.STOCK_LOST));

        assertThat(stored.refunds.values()).map(Refund::state).containsExactly(RefundState.DUE);
        assertThat(stored.batch.requestedRefunds()).isEmpty();
        assertMoney(CANCELLED, 0, 0);
        stored.then(it -> it.refunds().retry(ID.value())).assertUnchanged();
        stored.then(it -> it.refunds().settle(ID.value(), "in cash", "Mina"));
        assertThat(stored.event(OrderRefunded.class).amount()).isEqualTo(TOTAL);
    }

    @Test
    void a_withdrawn_payment_leaves_the_order_unpaid_for_the_time_that_was_left() {
        var mistake = paid();
        stored.at(day(2)).then(it -> it.pickup().ready(null, "1"));

        withdraw(mistake);

        assertMoney(NOTPAYED, TOTAL, 0);
        assertThat(stored.batch.undonePayments())
                .containsExactly(
                        new UndonePayment(
                                ID,
                                day(0),
                                day(2),
                                TOTAL,
                                AT_PICKUP,
                                stored.order.bill(),
                                null,
                                stored.order.conditions().vat()));
        assertThat(stored.batch.events())
                .hasExactlyElementsOfTypes(
                        ReadinessUndone.class,
                        PaymentExtended.class,
                        OfflinePaymentRecorded.class,
                        PaymentMethodChosen.class)
                .map(it -> it.version())
                .doesNotHaveDuplicates();
        assertThat((PaymentMethodChosen) stored.batch.events().getLast())
                .extracting(
                        PaymentMethodChosen::amount,
                        PaymentMethodChosen::paymentDueAt,
                        PaymentMethodChosen::code)
                .containsExactly(TOTAL, day(5), CODE);
        assertThat(collect()).satisfies(refusedFor(Obstacle.WRONG_STATUS));
    }

    @Test
    void a_reopened_order_is_paid_by_card_when_the_saga_resends_its_outcome() {
        withdraw(paid());
        stored.committed().assertUnchanged();

        stored.paid();

        assertMoney(PREPARING, 0, 0);
        assertThat(stored.payment.isOffline()).isFalse();
        assertThat(stored.event(OrderPaid.class).repeated()).isTrue();
    }

    @Test
    void a_reopened_order_ends_without_a_refund_and_without_the_provider() {
        withdraw(paid());

        stored.cancelled();

        assertMoney(CANCELLED, 0, 0);
        assertThat(stored.refunds).isEmpty();
        assertThat(stored.batch.requestedPaymentSteps()).isEmpty();
        assertThat(stored.payment.status()).isEqualTo(PaymentStatus.RETURNED);
    }

    @Test
    void a_reopened_order_gets_more_time_at_once_and_asks_the_saga_to_cancel_when_it_lapses() {
        withdraw(paid());

        assertThat(stored.<Object>change(it -> it.extension().extendTo(day(9))))
                .isInstanceOf(ExtensionRules.Outcome.Extended.class);

        assertThat(stored.due().event(OrderCancelRequested.class).reason())
                .isEqualTo(CancelReason.PAYMENT_TIMEOUT);
        assertThat(stored.now).isEqualTo(day(9));
        assertMoney(OrderStatus.TIMEOUT, 0, 0);
    }

    @Test
    void a_reopened_order_pays_for_the_zone_that_it_has_moved_to() {
        var prices = List.of(new DeliveryPrice(null, 9_000));
        var abroad = new DeliveryZone("Japan", List.of("JP"), List.of(), prices, null, null);
        var tokyo =
                Fulfilment.delivery(
                        new Fulfilment.Address("Kim", "010", "100-0001", "Tokyo", null, "JP"));
        choose(TRANSFER, TO_ADDRESS);
        var mistake = receive(TOTAL + 3_000);
        stored.fulfilment =
                new FulfilmentSettings(
                        true, false, Duration.ZERO, List.of(), new Tariff(List.of(abroad)));
        stored.committed().then(it -> it.box().changeAddress(tokyo, true));
        assertMoney(PREPARING, 0, 0);

        withdraw(mistake);

        assertMoney(NOTPAYED, TOTAL + 9_000, 0);
    }

    @Test
    void a_reopened_order_ends_if_the_till_sells_its_bottles() {
        withdraw(paid());

        stored.then(it -> it.holds().setShort(true)).due();

        assertThat(stored.order.progress().reason()).isEqualTo(CancelReason.SOLD_AT_POS);
    }

    @Test
    void an_entry_that_is_withdrawn_before_the_saga_replies_reopens_the_order_afterwards() {
        chosen(TRANSFER);
        withdraw(receive(TOTAL));

        stored.committed();

        assertMoney(NOTPAYED, TOTAL, 0);
        assertThat(stored.batch.undonePayments()).hasSize(1);
    }

    @Test
    void the_sale_of_collected_wine_is_out_of_the_books_until_all_its_money_has_come() {
        var mistake = paid();
        collect();

        withdraw(mistake);
        assertBooked(ReturnedMoney.Kind.CORRECTION, TOTAL);
        assertMoney(OrderStatus.COLLECTED, TOTAL, 0);

        receive(9_000);
        assertThat(stored.batch.refundLedgerEntries()).isEmpty();
        receive(REMAINING_TOTAL);
        assertBooked(ReturnedMoney.Kind.PAYMENT, -TOTAL);
        receive(1_000);
        assertThat(stored.batch.refundLedgerEntries()).as("the sale is booked only once").isEmpty();
    }

    @Test
    void a_charge_that_the_provider_reports_after_an_offline_payment_is_refunded_and_listed() {
        var provider = new InMemoryPaymentProvider();
        var steps = new PaymentSteps(provider, null, StoredOrder.WON, () -> day(0));
        paid();
        provider.chargeLate(ID, TOTAL);
        var intent = (PaymentProvider.Intent) provider.find(stored.payment.charge());

        assertThat(stored.<Boolean>change(it -> it.payment().applyProviderRecord(intent))).isTrue();
        assertThat(stored.batch.requestedPaymentSteps()).containsExactly(stored.payment);
        assertThat(stored.<Boolean>change(it -> it.payment().applyProviderRecord(intent)))
                .isFalse();
        stored.afterResponse(steps.next(stored.payment));

        assertThat(provider.booksOf(ID).returned()).isEqualTo(TOTAL);
        assertThat(stored.batch.duplicatePayments())
                .containsExactly(new DuplicatePayment(ID, TOTAL, false, day(0)));
        assertMoney(PREPARING, 0, 0);
        assertThat(stored.event(OfflinePaymentRecorded.class))
                .extracting(
                        OfflinePaymentRecorded::kind,
                        OfflinePaymentRecorded::amount,
                        OfflinePaymentRecorded::paidTwice)
                .containsExactly(OfflinePaymentRecorded.Kind.REPAID, TOTAL, true);

        var refunded = (PaymentProvider.Intent) provider.find(stored.payment.charge());
        stored.change(it -> it.payment().applyProviderRecord(refunded));
        assertThat(stored.batch.events()).as("after the webhook about the refund").isEmpty();
    }

    @Test
    void a_transfer_that_the_bank_booked_before_a_change_of_vat_has_the_former_rate() {
        assertThat(vatOfTransferBooked(1)).isEqualByComparingTo("19");
        assertThat(vatOfTransferBooked(0)).isEqualByComparingTo("21");
    }

    /// The rate rises from 19 to 21 % on the day on which staff confirm the transfer.
    private BigDecimal vatOfTransferBooked(int daysEarlier) {
        stored = StoredOrder.anOrder(IN_STORE).paymentRequested();
        chosen(TRANSFER);
        var today = LocalDate.ofInstant(stored.now, StoredOrder.LAW.zone());
        stored.vat =
                new Vat(
                        BigDecimal.valueOf(19),
                        List.of(new VatRateChange(today, BigDecimal.valueOf(21))));
        record(
                new NewEntry(
                        UUID.randomUUID(),
                        Kind.RECEIVED,
                        MoneyEntry.Means.TRANSFER,
                        TOTAL,
                        "Mina",
                        today.minusDays(daysEarlier)),
                true);
        assertThat(stored.committed().order.status()).isEqualTo(OrderStatus.PREPARING);
        return stored.order.conditions().vatPercent();
    }

    @Test
    void a_late_transfer_moves_to_a_new_order_with_the_same_prices_and_terms() {
        chosen(TRANSFER);
        var part = receive(9_000);
        lapse();
        stored.vat = new Vat(BigDecimal.TEN);
        var latePayment = entry(Kind.RECEIVED, REMAINING_TOTAL);

        var successor = ((Placed) reinstate(latePayment, 2)).successor();

        assertMoney(OrderStatus.TIMEOUT, 0, 0);
        assertThat(stored.batch.events())
                .hasExactlyElementsOfTypes(OfflinePaymentRecorded.class, OrderPlaced.class);
        assertThat(successor.lines())
                .containsExactly(
                        LineItem.agreed(StoredOrder.ALMAVIVA, 2, 30_000),
                        LineItem.agreed(StoredOrder.BAROLO, 1, 20_000));
        assertThat(successor.conditions()).isEqualTo(stored.order.conditions());
        assertThat(successor.offlinePayment().entries())
                .map(MoneyEntry::id)
                .containsExactly(part.id(), latePayment.id());
        assertThat(successor.offline().surplus()).isZero();

        stored.replaced = new StoredOrder(successor);
        assertThat(reinstate(latePayment, 0)).isEqualTo(new Placed(successor));
        stored.assertUnchanged();
        assertThat(reinstate(entry(Kind.RECEIVED, REMAINING_TOTAL), 2))
                .isInstanceOf(NotPossible.class);
    }

    @Test
    void an_order_is_not_reinstated_without_its_money_or_its_bottles_or_before_it_has_lapsed() {
        chosen(TRANSFER);
        var latePayment = entry(Kind.RECEIVED, TOTAL);
        assertThat(reinstatementRejection(latePayment)).startsWith("The order is NOTPAYED");
        stored.due();
        assertThat(reinstatementRejection(latePayment)).contains("not released yet");
        stored.after(StoredOrder.canceled(5, CancelReason.PAYMENT_TIMEOUT));

        assertThat(reinstate(entry(Kind.RECEIVED, TOTAL - 1), 2)).isInstanceOf(NotPossible.class);
        stored.assertUnchanged();
        assertThat(reinstate(latePayment, 1))
                .isEqualTo(new ReinstatementRules.Outcome.OutOfStock(StoredOrder.ALMAVIVA, 1));
        stored.assertUnchanged();
    }

    @Test
    void a_new_order_that_costs_more_requests_the_difference_and_a_rejected_one_keeps_the_money() {
        chosen(AT_PICKUP);
        lapse();
        var successor = ((Placed) reinstate(entry(Kind.RECEIVED, TOTAL), 2)).successor();

        var moreExpensive = new StoredOrder(successor).after(StoredOrder.completed(2, 0, 0));
        var rejected =
                new StoredOrder(successor)
                        .after(StoredOrder.canceled(2, CancelReason.PROMO_CODE_REJECTED));

        assertThat(((PaymentMethodChosen) moreExpensive.batch.events().getLast()).amount())
                .isEqualTo(1_000);
        assertThat(moreExpensive.batch.events())
                .hasExactlyElementsOfTypes(OfflinePaymentRecorded.class, PaymentMethodChosen.class)
                .map(it -> it.version())
                .doesNotHaveDuplicates();
        assertThat(rejected.order.offline().surplus()).isEqualTo(TOTAL);
        assertThat(
                        rejected.<Object>change(it ->
                                it.reinstatement()
                                        .place(
                                                null,
                                                MINA,
                                                Duration.ofDays(2),
                                                Map.of(
                                                        StoredOrder.ALMAVIVA,
                                                        2,
                                                        StoredOrder.BAROLO,
                                                        1))))
                .isInstanceOf(Placed.class);
    }

    @Test
    void the_new_order_redeems_the_coupon_only_if_it_gave_a_discount() {
        assertThat(reinstatedWithCoupon(1_000).checkout().promoCode()).isEqualTo(COUPON);
        assertThat(reinstatedWithCoupon(0).checkout().promoCode()).isNull();
    }

    @Test
    void a_further_attempt_leaves_the_coupon_out_only_if_it_was_rejected() {
        var second = reinstatedAfterRejection(reinstatedWithCoupon(1_000), CancelReason.STOCK_OUT);
        assertThat(second.checkout().promoCode()).isEqualTo(COUPON);

        var third = reinstatedAfterRejection(second, CancelReason.PROMO_CODE_REJECTED);
        assertThat(third.checkout().promoCode()).isNull();
    }

    @Test
    void an_order_is_not_reinstated_while_the_stock_is_unknown_or_after_thirty_days() {
        chosen(TRANSFER);
        lapse();
        var latePayment = entry(Kind.RECEIVED, TOTAL);
        var lastMoment = stored.order.deadline().paymentDueAt().plus(Duration.ofDays(30));

        assertThat(
                        stored.<Object>change(it ->
                                it.reinstatement()
                                        .place(latePayment, MINA, Duration.ofDays(2), Map.of())))
                .isInstanceOf(NotPossible.class);
        stored.at(lastMoment.plusSeconds(1));
        assertThat(reinstatementRejection(latePayment)).contains("more than 30 days ago");
        stored.at(lastMoment);
        assertThat(reinstate(latePayment, 2)).isInstanceOf(Placed.class);
    }

    @Test
    void a_reversed_payment_is_neither_handed_over_nor_refunded_until_its_hold_is_released() {
        var entry = paid();
        var refund = new AdjustOrder(List.of(), TOTAL - REMAINING_TOTAL, "late", null, false);

        stored.then(it -> it.offlinePayment().holdForReversal(entry.id(), LocalDate.EPOCH));

        assertThat(collect()).satisfies(heldFor(FulfilmentHold.DISPUTE));
        stored.then(it -> it.adjustments().refund(refund)).assertUnchanged();
        stored.then(it -> it.offlinePayment().releaseReversalHold());
        collect();
        assertMoney(OrderStatus.COLLECTED, 0, 0);
    }

    @Test
    void releasing_a_reversal_hold_does_not_end_a_review() {
        var entry = paid();
        stored.then(each -> each.holds().holdForReview());
        stored.then(it -> it.offlinePayment().holdForReversal(entry.id(), LocalDate.EPOCH));

        stored.then(it -> it.offlinePayment().releaseReversalHold());

        assertThat(collect()).satisfies(heldFor(FulfilmentHold.REVIEW));
    }

    @Test
    void a_surplus_that_may_be_reversed_is_repaid_only_after_its_hold_is_released() {
        paid();
        var extra = receive(1_000);
        var repayment = entry(Kind.REPAID, 1_000);
        stored.then(it -> it.offlinePayment().holdForReversal(extra.id(), LocalDate.EPOCH));

        Outcome rejected = stored.change(it -> it.offlinePayment().record(repayment, true));

        assertThat(rejected).satisfies(heldFor(FulfilmentHold.DISPUTE));
        assertMoney(PREPARING, 0, 1_000);
        stored.then(it -> it.offlinePayment().releaseReversalHold());
        record(repayment, false);
        assertMoney(PREPARING, 0, 0);
    }

    @Test
    void a_reversal_hold_outlasts_the_withdrawal_of_another_entry() {
        var reversed = paidAndRefundedInPart();
        var other = receive(1_000);
        stored.then(it -> it.offlinePayment().holdForReversal(reversed.id(), LocalDate.EPOCH));

        withdraw(other);
        assertThat(stored.order.hold()).isEqualTo(FulfilmentHold.DISPUTE);
        withdraw(reversed);
        assertThat(stored.order.hold()).isEqualTo(FulfilmentHold.UNPAID);
    }

    @Test
    void an_order_with_a_refund_whose_entry_was_a_mistake_stays_until_it_is_paid() {
        withdraw(paidAndRefundedInPart());

        assertBooked(ReturnedMoney.Kind.CORRECTION, TOTAL);
        assertMoney(PREPARING, REMAINING_TOTAL, 0);
        assertThat(collect()).satisfies(heldFor(FulfilmentHold.UNPAID));
        stored.then(it -> it.pickup().ready(null, "1")).assertUnchanged();

        payAtPickup(CODE, REMAINING_TOTAL);
        assertBooked(ReturnedMoney.Kind.PAYMENT, -REMAINING_TOTAL);
        collect();
        assertMoney(OrderStatus.COLLECTED, 0, 0);
    }

    @Test
    void staff_repay_only_what_they_have_really_received() {
        withdraw(paidAndRefundedInPart());
        receive(7_900);

        stored.cancelled();

        assertThat(stored.refunds.values())
                .map(Refund::state)
                .containsExactly(RefundState.SET_OFF, RefundState.SET_OFF);
        assertThat(stored.batch.refundLedgerEntries()).isEmpty();
        assertMoney(CANCELLED, 0, 7_900);
    }

    @Test
    void a_mistake_that_is_found_after_the_cancellation_ends_the_refund() {
        var mistake = paid();
        stored.cancelled();

        withdraw(mistake);

        assertThat(stored.refunds.values()).map(Refund::state).containsExactly(RefundState.SET_OFF);
        assertBooked(ReturnedMoney.Kind.CORRECTION, TOTAL);
        assertMoney(CANCELLED, 0, 0);
    }

    @Test
    void a_pay_out_whose_record_was_lost_can_be_entered_while_the_order_is_in_doubt() {
        paid();
        receive(1_000);
        stored.cancelled().then(it -> it.holds().setInDoubt(true));
        assertThat(OrderView.forStaff(stored.order).offlinePayment().inDoubt()).isTrue();

        record(entry(Kind.REPAID, 1_000), false);
        stored.then(it -> it.refunds().settle(ID.value(), "in cash", "Mina"));

        assertThat(stored.refunds.values()).map(Refund::state).containsExactly(RefundState.SETTLED);
        assertMoney(CANCELLED, 0, 0);
    }

    @Test
    void entries_need_a_chosen_method_and_are_limited() {
        record(entry(Kind.RECEIVED, TOTAL), true).assertUnchanged();
        chosen(TRANSFER);
        for (int i = 0; i < OfflinePaymentRules.ENTRIES_MAX; i++) {
            receive(1);
        }

        record(entry(Kind.RECEIVED, 1), true).assertUnchanged();
        lapse();
        assertThat(reinstatementRejection(entry(Kind.RECEIVED, 1))).startsWith("No further money");
        assertThat(reinstate(entry(Kind.RECEIVED, TOTAL), 2)).isInstanceOf(Placed.class);
    }

    @Test
    void small_entries_cannot_crowd_out_the_one_that_pays_the_order() {
        chosen(TRANSFER);
        for (int i = 0; i < OfflinePaymentRules.ENTRIES_MAX; i++) {
            receive(1);
        }

        receive(TOTAL);
        stored.committed();

        assertMoney(OrderStatus.PREPARING, 0, OfflinePaymentRules.ENTRIES_MAX);
    }

    @Test
    void a_matched_transfer_extends_the_deadline_without_an_email_until_staff_dismiss_it() {
        chosen(TRANSFER).hasUndecidedTransfer = true;

        stored.due();
        stored.event(OrderEvent.PaymentExtended.class);
        stored.due();
        assertThat(stored.order.deadline().paymentDueAt())
                .isEqualTo(TRANSFER_DUE.plus(Duration.ofDays(2)));

        stored.hasUndecidedTransfer = false;
        assertThat(stored.due().order.status()).isEqualTo(OrderStatus.TIMEOUT);
    }

    @Test
    void an_underpayment_extends_the_deadline_once() {
        chosen(TRANSFER).hasUndecidedTransfer = true;
        stored.undecidedAmount = 1;

        stored.due();
        assertThat(stored.order.deadline().paymentDueAt())
                .isEqualTo(TRANSFER_DUE.plus(Duration.ofDays(1)));

        assertThat(stored.due().order.status()).isEqualTo(OrderStatus.TIMEOUT);
    }

    @Test
    void
            a_card_that_is_declined_after_the_deadline_does_not_end_an_order_with_a_matched_transfer() {
        chosen(TRANSFER).paying().hasUndecidedTransfer = true;

        stored.at(TRANSFER_DUE).afterResponse(new Declined("card_declined"));

        assertThat(stored.order)
                .extracting(Order::status, each -> each.deadline().paymentDueAt())
                .containsExactly(OrderStatus.NOTPAYED, TRANSFER_DUE.plus(Duration.ofDays(1)));
    }

    @Test
    void a_pickup_takes_no_money_for_an_order_that_is_in_doubt() {
        chosen(AT_PICKUP).then(it -> it.holds().setInDoubt(true));

        assertThat(payAtPickup(CODE, TOTAL)).satisfies(heldFor(FulfilmentHold.IN_DOUBT));
        stored.assertUnchanged();
    }

    @Test
    void an_order_that_was_paid_in_cash_is_kept_without_the_provider() {
        paid();

        var keepOption = stored.change(it -> it.repairs().keepOption(null));

        assertThat(keepOption).isEqualTo(RepairRules.KeepOption.AS_IT_IS);
    }

    @Test
    void a_pickup_takes_no_money_before_a_method_is_chosen() {
        assertThat(payAtPickup(CODE, TOTAL)).satisfies(refusedFor(Obstacle.NO_OFFLINE_PAYMENT));
    }

    @Test
    void each_entry_is_published_with_its_direction() {
        paid();

        receive(1_000);
        assertThat(stored.event(OfflinePaymentRecorded.class).kind())
                .isEqualTo(OfflinePaymentRecorded.Kind.RECEIVED);
        assertThat(
                        record(entry(Kind.REPAID, 1_000), false)
                                .event(OfflinePaymentRecorded.class)
                                .kind())
                .isEqualTo(OfflinePaymentRecorded.Kind.REPAID);
    }

    @Test
    void a_wine_that_is_cancelled_lowers_the_amount_that_is_requested() {
        chosen(TRANSFER)
                .then(it -> it.cancelWines(List.of(StoredOrder.BAROLO), StoredOrder.BY_STAFF));

        assertThat(stored.batch.events().getLast())
                .isEqualTo(
                        new PaymentRequestRevised(
                                ID,
                                stored.order.version(),
                                CUSTOMER,
                                TRANSFER,
                                59_250,
                                TRANSFER_DUE,
                                null,
                                null,
                                day(0),
                                OrderEvents.priced(stored.order.bill().remainingLines()),
                                stored.order.bill().discount(),
                                null,
                                null));
        assertThat(stored.batch.events()).map(it -> it.version()).doesNotHaveDuplicates();
    }

    @Test
    void a_later_deadline_is_published() {
        chosen(AT_PICKUP).then(it -> it.extension().extendTo(day(5)));

        assertThat(stored.batch.events().getLast())
                .isEqualTo(
                        new PaymentRequestRevised(
                                ID,
                                stored.order.version(),
                                CUSTOMER,
                                AT_PICKUP,
                                TOTAL,
                                day(5),
                                CODE,
                                null,
                                day(0),
                                OrderEvents.priced(stored.order.bill().remainingLines()),
                                stored.order.bill().discount(),
                                null,
                                null));
    }

    @Test
    void a_new_account_is_sent_only_to_a_customer_who_has_to_transfer() {
        var account = new TransferAccount("Hana", "987-654", "Cellar Ltd");
        chosen(AT_PICKUP).then(it -> it.paymentRequest().accountChanged(account)).assertUnchanged();
        choose(TRANSFER, null);

        stored.then(it -> it.paymentRequest().accountChanged(account));

        assertThat(stored.event(PaymentRequestRevised.class).newAccount()).isEqualTo(account);
        receive(TOTAL);
        stored.committed()
                .then(it -> it.paymentRequest().accountChanged(account))
                .assertUnchanged();
    }

    @Test
    void a_customer_who_has_the_wine_and_still_owes_its_money_is_asked_for_it_without_a_deadline() {
        var mistake = paid();
        collect();

        withdraw(mistake);

        assertThat((PaymentRequestRevised) stored.batch.events().getLast())
                .extracting(PaymentRequestRevised::amount, PaymentRequestRevised::paymentDueAt)
                .containsExactly(TOTAL, null);
    }

    @Test
    void a_declined_card_does_not_resend_the_request() {
        chosen(TRANSFER).paying().afterResponse(new PaymentProvider.Declined("no funds"));

        assertThat(stored.batch.events()).isEmpty();
    }

    private Optional<PayOrder.Outcome.Rejection> choose(
            PaymentMethod method, Fulfilment requested) {
        return choose(method, requested, null);
    }

    private Optional<PayOrder.Outcome.Rejection> choose(
            PaymentMethod method, Fulfilment requested, Long shownAmount) {
        var choice =
                new OfflinePaymentRules.Choice(
                        method, Duration.ofDays(3), CODE, requested, "7", 19, shownAmount);
        return stored.change(it -> it.offlinePayment().choose(choice));
    }

    private Fulfilment inAnotherStore() {
        var name = StoredOrder.SEOUL;
        var store = new Store(new StoreId(new UUID(1, 2)), name, name, name, "104-81-00001");
        stored.fulfilment =
                new FulfilmentSettings(
                        true,
                        true,
                        Duration.ofDays(14),
                        List.of(StoredOrder.STORE, store),
                        stored.fulfilment.tariff());
        return Fulfilment.pickup(store.id());
    }

    private StoredOrder chosen(PaymentMethod method) {
        choose(method, null);
        return stored;
    }

    private NewEntry paid() {
        chosen(AT_PICKUP);
        var entry = receive(TOTAL);
        stored.committed();
        return entry;
    }

    private NewEntry paidAndRefundedInPart() {
        var entry = paid();
        stored.then(it ->
                it.adjustments()
                        .refund(
                                new AdjustOrder(
                                        List.of(), TOTAL - REMAINING_TOTAL, "late", null, false)));
        return entry;
    }

    private void lapse() {
        stored.due().after(StoredOrder.canceled(5, CancelReason.PAYMENT_TIMEOUT));
    }

    private ReinstatementRules.Outcome reinstate(NewEntry latePayment, int almavivaLeft) {
        return stored.change(it ->
                it.reinstatement()
                        .place(
                                latePayment,
                                MINA,
                                Duration.ofDays(2),
                                Map.of(StoredOrder.ALMAVIVA, almavivaLeft, StoredOrder.BAROLO, 1)));
    }

    private String reinstatementRejection(NewEntry latePayment) {
        return ((NotPossible) reinstate(latePayment, 2)).detail();
    }

    /// Lets an order with the coupon lapse, and returns the order that reinstates it.
    private Order reinstatedWithCoupon(long discount) {
        var checkout = new Checkout(COUPON, null, null, null, null, null, null, null);
        stored =
                StoredOrder.anOrder(IN_STORE, checkout)
                        .after(StoredOrder.completed(2, discount, 0));
        chosen(TRANSFER);
        lapse();
        return ((Placed) reinstate(entry(Kind.RECEIVED, stored.order.total()), 2)).successor();
    }

    private Order reinstatedAfterRejection(Order order, CancelReason reason) {
        stored = new StoredOrder(order).after(StoredOrder.canceled(2, reason));
        return ((Placed) reinstate(null, 2)).successor();
    }

    private void assertBooked(ReturnedMoney.Kind kind, long amount) {
        assertThat(stored.batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(stored.now, ID, kind, amount));
    }

    private static NewEntry entry(Kind kind, long amount) {
        return new NewEntry(UUID.randomUUID(), kind, MoneyEntry.Means.CASH, amount, "Mina");
    }

    private StoredOrder record(NewEntry entry, boolean acceptDifference) {
        return stored.then(it -> it.offlinePayment().record(entry, acceptDifference));
    }

    private NewEntry receive(long amount) {
        var entry = entry(Kind.RECEIVED, amount);
        record(entry, true);
        return entry;
    }

    private void withdraw(NewEntry entry) {
        stored.then(it -> it.offlinePayment().voidEntry(entry.id(), "Jun"));
    }

    private Outcome payAtPickup(String code, long amount) {
        return stored.change(
                it -> it.offlinePayment().payAtPickup(code, entry(Kind.RECEIVED, amount)));
    }

    @Test
    void a_withdrawal_statement_holds_an_unpaid_order_through_its_payment() {
        chosen(TRANSFER).then(it -> it.holds().holdForStatement());
        stored.cancel(BY_STAFF, BAROLO, 1);
        assertThat(OrderView.of(stored.order).displayStatus()).isEqualTo(DisplayStatus.WITHDRAWN);

        var entry =
                new NewEntry(
                        new UUID(7, 7),
                        MoneyEntry.Kind.RECEIVED,
                        MoneyEntry.Means.TRANSFER,
                        stored.order.total(),
                        "Mina");
        stored.then(it -> it.offlinePayment().record(entry, false)).committed();

        assertThat(stored.order.status()).isEqualTo(PREPARING);
        assertThat(stored.<Outcome>change(it -> it.pickup().ready(null, CODE)))
                .satisfies(heldFor(FulfilmentHold.WITHDRAWAL));
        assertThat(stored.then(it -> it.holds().endReview()).order.hold()).isNull();
    }

    private Outcome collect() {
        return stored.change(it -> it.pickup().collect(CODE, CUSTOMER, "Mina"));
    }

    private void assertMoney(OrderStatus status, long missing, long surplus) {
        assertThat(stored.order)
                .extracting(
                        Order::status,
                        order -> order.offline().moneyMissing(),
                        order -> order.offline().surplus())
                .containsExactly(status, missing, surplus);
    }
}
