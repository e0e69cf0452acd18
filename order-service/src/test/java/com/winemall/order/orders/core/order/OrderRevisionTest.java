package com.winemall.order.orders.core.order;

import static com.winemall.order.orders.core.StoredOrder.BY_STAFF;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TO_ADDRESS;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderRevisionTest {

    @Test
    void all_changes_of_a_transaction_share_one_version() {
        var it = anOrder().paymentRequested().at(NOON.plusSeconds(1));

        it.then(locked -> {
            locked.fulfilment().choose(TO_ADDRESS);
            locked.cancel(BY_STAFF);
        });

        assertThat(it.order)
                .extracting(Order::version, each -> each.progress().updatedAt())
                .containsExactly(3L, it.now);
        assertThat(it.event(OrderEvent.class).version()).isEqualTo(3);
    }

    @Test
    void two_events_of_a_transaction_have_a_version_each() {
        var it = anOrder().paid();
        long before = it.order.version();
        var second = new Dispute("dp_2", DisputeStatus.OPEN, 1_000, "duplicate", null, NOON);

        it.then(locked -> locked.disputes().update(List.of(dispute(DisputeStatus.OPEN), second)));

        assertThat(it.batch.events())
                .extracting(OrderEvent::version)
                .containsExactly(before + 1, before + 2);
        assertThat(it.order.version()).isEqualTo(before + 2);
    }

    @Test
    void the_start_of_a_payment_has_a_version_and_is_not_announced() {
        var it = anOrder().paying();

        assertThat(it.order.version()).isEqualTo(3);
        assertThat(it.batch.ordersToNotifyAbout()).isEmpty();
    }

    @Test
    void a_doubt_is_announced_and_keeps_the_time_of_the_last_change() {
        var it = anOrder().paymentRequested().at(NOON.plusSeconds(1));

        it.then(locked -> locked.holds().setInDoubt(true));

        assertThat(it.order)
                .extracting(Order::version, each -> each.progress().updatedAt())
                .containsExactly(3L, NOON);
        assertThat(it.batch.ordersToNotifyAbout()).containsExactly(it.order);
    }

    @Test
    void an_order_cannot_change_outside_a_batch() {
        assertThatIllegalStateException().isThrownBy(() -> anOrder().order.setDueAt(NOON));
    }
}
