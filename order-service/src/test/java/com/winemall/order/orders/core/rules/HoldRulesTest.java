package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HoldRulesTest {

    private final StoredOrder it = anOrder().paid();

    @ParameterizedTest
    @EnumSource(names = {"REVIEW", "BLOCKED_MAILBOX"})
    void a_hold_for_staff_outlasts_a_dispute(FulfilmentHold hold) {
        place(hold);

        assertThat(it.disputed(dispute(DisputeStatus.OPEN)).order.hold())
                .isEqualTo(FulfilmentHold.DISPUTE);
        assertThat(it.disputed(dispute(DisputeStatus.CLOSED)).order.hold()).isEqualTo(hold);
        assertThat(endReview()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"REVIEW", "BLOCKED_MAILBOX"})
    void a_hold_placed_during_a_dispute_cannot_be_released_before_staff_see_it(
            FulfilmentHold hold) {
        it.disputed(dispute(DisputeStatus.OPEN));
        place(hold);

        assertThat(endReview()).isEqualTo(FulfilmentHold.DISPUTE);
        assertThat(it.disputed(dispute(DisputeStatus.CLOSED)).order.hold()).isEqualTo(hold);
    }

    @Test
    void each_hold_needs_its_own_decision() {
        place(FulfilmentHold.BLOCKED_MAILBOX);
        place(FulfilmentHold.REVIEW);

        assertThat(endReview()).isEqualTo(FulfilmentHold.BLOCKED_MAILBOX);
        assertThat(endReview()).isNull();
    }

    private void place(FulfilmentHold hold) {
        if (hold == FulfilmentHold.REVIEW) {
            it.then(locked -> locked.holds().holdForReview());
        } else {
            it.then(locked -> locked.holds().holdForBlockedMailbox());
        }
    }

    private FulfilmentHold endReview() {
        return it.then(locked -> locked.holds().endReview()).order.hold();
    }
}
