package com.winemall.order.orders.core.refunds;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.payments.PaymentProvider.ChargedBack;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Disputed;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.providers.InMemoryPaymentProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefundTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final UUID ID = new UUID(0, 7);
    private static final Refund NEW =
            Refund.requested(ID, new OrderId(new UUID(0, 1)), 5_000, NOON, NOON);
    private static final PaymentSettings SETTINGS = StoredOrder.PAYMENTS;

    @Test
    void rejections_are_ten_minutes_and_an_hour_apart_and_the_third_is_for_staff() {
        var rejected = new RefundRejected("busy");

        var second = NEW.after(rejected, SETTINGS, NOON);
        var third = second.after(rejected, SETTINGS, NOON);
        var failed = third.after(rejected, SETTINGS, NOON);

        assertThat(second.dueAt()).isEqualTo(NOON.plus(Duration.ofMinutes(10)));
        assertThat(third.dueAt()).isEqualTo(NOON.plus(Duration.ofHours(1)));
        assertThat(failed.state()).isEqualTo(RefundState.FAILED);
        assertThat(failed.dueAt()).isNull();
        assertThat(failed.retried(NOON).after(rejected, SETTINGS, NOON).state())
                .isEqualTo(RefundState.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, PT0.5S", "PT1M, PT6S", "PT1H, PT6M", "P40D, PT1H"})
    void a_silent_provider_is_polled_with_backoff_under_the_same_name(
            Duration waited, Duration delay) {
        var now = NOON.plus(waited);

        var after = NEW.after(new Unknown("timeout"), SETTINGS, now);

        assertThat(after.dueAt()).isEqualTo(now.plus(delay));
        assertThat(after.request(paid(0, Map.of())).name()).isEqualTo(ID.toString());
    }

    @Test
    void a_confirmed_refund_is_checked_for_45_days_and_never_requested_again() {
        var refunded = NEW.after(new Refunded(), SETTINGS, NOON);

        assertThat(refunded.responseFrom(paid(0, Map.of()), List.of())).contains(new Refunded());
        assertThat(
                        refunded.after(
                                        new Unknown("timeout"),
                                        SETTINGS,
                                        NOON.plus(Duration.ofDays(44)))
                                .dueAt())
                .isEqualTo(NOON.plus(Duration.ofDays(45)));
        assertThat(refunded.after(new Refunded(), SETTINGS, NOON.plus(Duration.ofDays(45))).dueAt())
                .isNull();
    }

    @Test
    void a_further_attempt_is_made_only_if_no_earlier_one_has_gone_through() {
        var second = NEW.retried(NOON);

        assertThat(
                        second.responseFrom(
                                paid(5_000, Map.of(ID.toString(), new RefundPending())), List.of()))
                .contains(new RefundPending());
        assertThat(
                        second.responseFrom(
                                paid(0, Map.of(ID.toString(), new RefundFailed("closed"))),
                                List.of()))
                .isEmpty();
        assertThat(second.request(paid(0, Map.of())))
                .isEqualTo(new RefundRequest(ID + "-2", 5_000, 55_000));
    }

    @Test
    void no_more_is_requested_than_the_provider_has_left() {
        assertThat(NEW.request(paid(52_000, Map.of())).amount()).isEqualTo(3_000);
    }

    @Test
    void staff_decide_if_the_bank_charged_back_only_a_part() {
        var lost = new Dispute("dp_1", DisputeStatus.LOST, 20_000, "general", null, NOON);

        assertThat(NEW.responseFrom(paid(0, Map.of()), List.of(lost)))
                .containsInstanceOf(RefundFailed.class);
        assertThat(NEW.responseFrom(paid(35_000, Map.of()), List.of(lost)))
                .contains(new ChargedBack());
    }

    @Test
    void a_failed_refund_is_not_requested_again_and_waits_if_the_payment_is_disputed() {
        var failure = new RefundFailed("charge_for_pending_refund_disputed");
        var failed = NEW.after(failure, SETTINGS, NOON);
        var open = new Dispute("dp_1", DisputeStatus.OPEN, 55_000, "general", null, NOON);

        assertThat(failed.responseFrom(paid(0, Map.of()), List.of())).contains(failure);
        assertThat(failed.after(new Unknown("timeout"), SETTINGS, NOON).error())
                .isEqualTo(failure.reason());
        assertThat(NEW.responseFrom(paid(0, Map.of(ID.toString(), failure)), List.of(open)))
                .contains(new Disputed());
    }

    @Test
    void the_last_refund_of_an_order_is_named_rest() {
        var last = Refund.requested(ID, new OrderId(ID), 55_000, NOON, NOON);

        assertThat(last.responseFrom(paid(0, Map.of("rest", new RefundPending())), List.of()))
                .contains(new RefundPending());
    }

    @Test
    void a_dispute_that_the_shop_has_won_does_not_count() {
        var won = new Dispute("dp_1", DisputeStatus.CLOSED, 55_000, "general", null, NOON);

        assertThat(NEW.responseFrom(paid(0, Map.of()), List.of(won))).isEmpty();
    }

    @Test
    void a_failure_in_the_providers_record_ends_a_confirmed_refund() {
        var failure = new RefundFailed("card closed");
        var refunded = NEW.after(new Refunded(), SETTINGS, NOON);
        var later = NOON.plusSeconds(60);

        assertThat(refunded.responseFrom(paid(0, Map.of(ID.toString(), failure)), List.of()))
                .contains(failure);
        assertThat(refunded.after(failure, SETTINGS, later).since()).isEqualTo(later);
    }

    @Test
    void the_customer_has_the_money_from_the_provider_from_staff_or_from_the_bank() {
        assertThat(RefundState.values())
                .filteredOn(RefundState::isPaid)
                .containsExactly(
                        RefundState.REFUNDED,
                        RefundState.SETTLED,
                        RefundState.SET_OFF,
                        RefundState.CHARGED_BACK);
    }

    private static Intent paid(long refunded, Map<String, RefundResponse> refunds) {
        return new Intent(
                IntentStatus.CAPTURED,
                1,
                "pi_1",
                55_000,
                refunded,
                InMemoryPaymentProvider.WON,
                refunds,
                List.of());
    }
}
