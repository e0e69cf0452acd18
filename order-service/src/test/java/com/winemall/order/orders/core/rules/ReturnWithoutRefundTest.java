package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.aDozen;
import static com.winemall.order.orders.core.StoredOrder.almaviva;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.rules.WithdrawalRules.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Twelve bottles cost 216,000 won with their discount, and eleven would cost 220,000.
class ReturnWithoutRefundTest {

    private static final Repricing THE_WHOLE_BOTTLE =
            new Repricing(
                    18_000,
                    0,
                    0,
                    List.of(new NamedSaving(LocalizedText.of("Any twelve"), 24_000)),
                    null);

    private final StoredOrder dozen = aDozen().delivered();

    @Test
    void the_confirmation_states_the_refund_and_its_reason() {
        dozen.requestWithdrawal(ALMAVIVA, 1);
        assertThat(dozen.event(WithdrawalRequested.class))
                .extracting(WithdrawalRequested::refund, WithdrawalRequested::repricing)
                .containsExactly(0L, THE_WHOLE_BOTTLE);

        dozen.requestWithdrawal(ALMAVIVA, 1);
        assertThat(dozen.event(WithdrawalRequested.class).refund()).isEqualTo(16_000);
    }

    @Test
    void staff_cannot_take_a_bottle_back_for_nothing() {
        var id = dozen.requestWithdrawal(ALMAVIVA, 1);

        assertThat(dozen.receive(id, null, 0, true)).isInstanceOf(Outcome.NotPossible.class);
        dozen.assertUnchanged();
        assertThat(dozen.refund(ALMAVIVA, 1, true))
                .isInstanceOf(AdjustOrder.Outcome.NotPossible.class);
        dozen.assertUnchanged();
    }

    @Test
    void the_refund_of_a_damaged_bottle_does_not_pay_for_another_one() {
        var unwanted = dozen.requestWithdrawal(ALMAVIVA, 1);
        dozen.then(it -> it.withdrawals().request(ALMAVIVA, 1, WithdrawalReason.DAMAGED));

        assertThat(dozen.receive(unwanted, null, 0, true)).isInstanceOf(Outcome.NotPossible.class);
    }

    @Test
    void a_customer_cannot_cancel_a_paid_bottle_for_nothing() {
        var ten = anOrderOf(TO_ADDRESS, 20_000, 200_000L, almaviva(10, 20_000)).paid();

        assertThat(ten.cancel(BY_CUSTOMER, ALMAVIVA, 1))
                .isInstanceOf(AdjustOrder.Outcome.NotPossible.class);
        ten.assertUnchanged();
    }

    @Test
    void
            the_first_bottle_of_a_larger_return_is_received_and_the_customer_is_told_why_it_refunds_nothing() {
        var first = dozen.requestWithdrawal(ALMAVIVA, 1);
        var second = dozen.requestWithdrawal(ALMAVIVA, 1);

        dozen.receive(first, null, 0, true);
        assertThat(endings(dozen))
                .extracting(
                        WithdrawalEnded::received,
                        WithdrawalEnded::repricing,
                        WithdrawalEnded::deduction)
                .containsExactly(tuple(true, THE_WHOLE_BOTTLE, null));

        dozen.receive(second, null, 0, true);
        assertThat(endings(dozen)).isEmpty();
        assertThat(dozen.payment.refunded()).isEqualTo(16_000);
    }

    @Test
    void the_customer_is_told_if_staff_deduct_the_whole_refund() {
        var order = anOrder().delivered();

        order.receive(order.requestWithdrawal(ALMAVIVA, 1), null, 29_625, false);

        assertThat(endings(order))
                .extracting(
                        WithdrawalEnded::received,
                        WithdrawalEnded::repricing,
                        WithdrawalEnded::deduction)
                .containsExactly(tuple(true, null, 29_625L));
    }

    private static Stream<WithdrawalEnded> endings(StoredOrder order) {
        return order.batch.events().stream()
                .filter(WithdrawalEnded.class::isInstance)
                .map(WithdrawalEnded.class::cast);
    }
}
