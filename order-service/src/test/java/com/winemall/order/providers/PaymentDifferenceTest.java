package com.winemall.order.providers;

import static com.winemall.order.providers.InMemoryPaymentProvider.WON;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.providers.PaymentDifference.Kind;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentDifferenceTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final Instant AT = Instant.parse("2026-12-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        // ours, refunded, theirs, amount, refunded, difference
        "AUTHORIZING, 0, CAPTURED,   100, 0,   ''",
        "FAILED,      0, NONE,       0,   0,   ''",
        "FAILED,      0, AUTHORIZED, 100, 0,   ''",
        "FAILED,      0, CAPTURED,   100, 0,   MONEY_LEFT",
        "AUTHORIZED,  0, AUTHORIZED, 100, 0,   ''",
        "AUTHORIZED,  0, CAPTURED,   100, 0,   MONEY_LEFT",
        "AUTHORIZED,  0, RETURNED,   100, 0,   MONEY_RETURNED",
        "CAPTURED,    0, CAPTURED,   100, 0,   ''",
        "CAPTURED,    0, CAPTURED,   90,  0,   AMOUNT_DIFFERS",
        "CAPTURED,    0, NONE,       0,   0,   MONEY_MISSING",
        "CAPTURED,    0, AUTHORIZED, 100, 0,   MONEY_MISSING",
        "CAPTURED,    0, RETURNED,   100, 100, MONEY_RETURNED",
        "CAPTURED,    0, CAPTURED,   100, 10,  MONEY_RETURNED",
        // A part is on its way back, or all of it went back in parts.
        "CAPTURED,   30, CAPTURED,   100, 10,  ''",
        "CAPTURED,  100, RETURNED,   100, 100, ''",
        "RETURNING,   0, CAPTURED,   100, 0,   ''",
        "RETURNED,    0, RETURNED,   0,   0,   ''",
        "RETURNED,    0, CAPTURED,   100, 0,   MONEY_LEFT"
    })
    void what_differs_is_named(
            PaymentStatus shopStatus,
            long refundedInShop,
            IntentStatus providerMoney,
            long amount,
            long refundedAtProvider,
            String kind) {
        var captured = shopStatus == PaymentStatus.CAPTURED ? AT : null;
        var payment = payment(shopStatus, refundedInShop, captured);
        var entry = new LedgerEntry(ORDER, providerMoney, amount, refundedAtProvider, WON);

        var difference = difference(payment, entry);

        assertThat(difference.map(it -> it.kind().name()).orElse("")).isEqualTo(kind);
    }

    @Test
    void money_charged_at_once_is_right_before_the_stock_is_committed() {
        var charged = payment(PaymentStatus.AUTHORIZED, 0, AT);

        assertThat(difference(charged, entry(IntentStatus.CAPTURED, WON))).isEmpty();
    }

    @Test
    void a_payment_that_only_one_side_knows_differs_if_there_is_money() {
        var entry = entry(IntentStatus.CAPTURED, WON);

        assertThat(difference(null, entry).orElseThrow().kind()).isEqualTo(Kind.UNKNOWN_HERE);
        assertThat(difference(null, entry(IntentStatus.RETURNED, WON))).isEmpty();
        assertThat(difference(payment(PaymentStatus.CAPTURED, 0, AT), null))
                .map(PaymentDifference::kind)
                .contains(Kind.MONEY_MISSING);
    }

    @ParameterizedTest
    @CsvSource({"EUR, false, CURRENCY_DIFFERS", "KRW, true, MONEY_MISSING"})
    void the_same_number_in_another_currency_or_as_a_test_is_not_the_same_money(
            String currency, boolean test, Kind kind) {
        var entry = entry(IntentStatus.CAPTURED, new PaymentMode(currency, test));

        assertThat(difference(payment(PaymentStatus.CAPTURED, 0, AT), entry))
                .map(PaymentDifference::kind)
                .contains(kind);
    }

    @Test
    void test_payments_in_the_ledger_of_a_live_shop_are_left_out() {
        var entry = entry(IntentStatus.CAPTURED, new PaymentMode("KRW", true));

        assertThat(difference(null, entry)).isEmpty();
    }

    @Test
    void an_offline_payment_differs_only_if_the_provider_has_money_for_its_order_too() {
        var offline = payment(PaymentStatus.CAPTURED, 0, AT, PaymentMethod.TRANSFER);

        assertThat(difference(offline, null)).isEmpty();
        assertThat(difference(offline, entry(IntentStatus.CAPTURED, WON)))
                .map(PaymentDifference::kind)
                .contains(Kind.UNKNOWN_HERE);
    }

    private static Optional<PaymentDifference> difference(
            Payment shopPayment, LedgerEntry providerEntry) {
        return PaymentDifference.between(ORDER, shopPayment, providerEntry, WON);
    }

    private static LedgerEntry entry(IntentStatus intentStatus, PaymentMode mode) {
        return new LedgerEntry(ORDER, intentStatus, 100, 0, mode);
    }

    private static Payment payment(
            PaymentStatus status, long refunded, @Nullable Instant capturedAt) {
        return payment(status, refunded, capturedAt, PaymentMethod.PROVIDER);
    }

    private static Payment payment(
            PaymentStatus status,
            long refunded,
            @Nullable Instant capturedAt,
            PaymentMethod method) {
        return new Payment(
                ORDER,
                100,
                status,
                1,
                null,
                AT,
                capturedAt,
                null,
                0,
                null,
                AT,
                refunded,
                null,
                false,
                method);
    }
}
