package com.winemall.order.orders;

import static com.winemall.order.orders.core.StoredOrder.CARD;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.orders.CheckoutGroupCommitter.Step;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CheckoutGroupCommitterTest {

    @Test
    void the_commit_that_ends_an_attempt_to_pay_does_not_start_the_next_one() {
        var stored = anOrder().paying();
        var declined = new Declined("no funds");
        var steps =
                List.of(
                        new Step(
                                ID,
                                null,
                                it -> it.payment().applyResponse(stored.payment, declined)),
                        new Step(ID, CUSTOMER, it -> it.payment().start(CARD).isPresent()));

        var results = stored.change(it -> CheckoutGroupCommitter.applyInOrder(steps, it.batch()));

        assertThat(results).isEqualTo(List.of(Optional.of(true), Optional.of(false)));
        assertThat(stored.order.status()).isEqualTo(OrderStatus.NOTPAYED);
    }
}
