package com.winemall.order.orders.storage;

import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.orders.core.payments.PaymentMode;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderRowMapperTest {

    @Test
    void the_steps_of_a_payment_take_the_short_update() {
        var inTrial = anOrder();
        inTrial.mode = new PaymentMode("KRW", true);
        var steps =
                List.of(
                        anOrder().paying(),
                        anOrder().authorized(),
                        anOrder().authorized().committed(),
                        anOrder().paid(),
                        inTrial.paid());

        assertThat(steps)
                .extracting(it -> it.order)
                .allMatch(it -> !it.state().equals(it.stateBefore()))
                .allMatch(OrderRowMapper::isPaymentStep);
    }

    @Test
    void a_change_of_the_status_does_not_hide_one_of_the_bill() {
        assertThat(OrderRowMapper.isPaymentStep(anOrder().paymentRequested().order)).isFalse();
    }
}
