package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderUpdated;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import org.junit.jupiter.api.Test;

class OrderBatchTest {

    private final StoredOrder stored = StoredOrder.anOrder(TO_ADDRESS);

    @Test
    void an_ordinary_purchase_needs_no_further_message() {
        assertThat(stored.paymentRequested().batch.orderUpdatedEvents()).isEmpty();
        assertThat(stored.paying().batch.orderUpdatedEvents()).isEmpty();
        assertThat(
                        stored.afterResponse(new PaymentProvider.Authorized("pay_1"))
                                .batch
                                .orderUpdatedEvents())
                .isEmpty();
        assertThat(stored.committed().batch.orderUpdatedEvents()).isEmpty();
        assertThat(stored.afterResponse(new Captured()).batch.orderUpdatedEvents()).isEmpty();
    }

    @Test
    void a_change_without_an_event_is_reported_as_an_update() {
        stored.paid().then(it -> it.box().pack());

        assertThat(stored.batch.orderUpdatedEvents())
                .containsExactly(new OrderUpdated(ID, stored.order.version(), NOON));
        assertThat(stored.then(it -> it.box().pack()).batch.orderUpdatedEvents()).isEmpty();
    }

    @Test
    void a_request_to_pay_online_follows_the_order_even_with_minutes_to_pay() {
        stored.paymentRequested().cancel(BY_STAFF, BAROLO, 1);

        assertThat(stored.batch.events())
                .hasExactlyElementsOfTypes(OrderAdjusted.class, PaymentRequestRevised.class);
    }

    @Test
    void a_customer_with_days_to_pay_online_is_notified_of_the_new_amount() {
        stored.paymentRequested().then(it -> it.extension().extendTo(day(2)));

        stored.cancel(BY_STAFF, BAROLO, 1);

        assertThat(stored.batch.events().getLast())
                .isEqualTo(
                        new PaymentRequestRevised(
                                ID,
                                stored.order.version(),
                                StoredOrder.CUSTOMER,
                                PaymentMethod.PROVIDER,
                                stored.order.total(),
                                day(2),
                                null,
                                null,
                                NOON,
                                OrderEvents.priced(stored.order.bill().remainingLines()),
                                stored.order.bill().discount(),
                                null,
                                null));
    }
}
