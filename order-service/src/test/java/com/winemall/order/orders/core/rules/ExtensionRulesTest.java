package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.TIMES_TO_PAY;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.anOrderOfASale;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExtensionRulesTest {

    private static final Instant LATER = DUE.plus(TIMES_TO_PAY.paymentWindow());

    private final StoredOrder it = anOrder().paymentRequested();

    @Test
    void the_deadline_moves_by_one_window() {
        assertThat(request(it)).isInstanceOf(Outcome.Extended.class);

        assertThat(it.batch.events()).containsExactly(new PaymentExtended(ID, 3, LATER));
        assertThat(it.order)
                .extracting(each -> each.deadline().paymentDueAt(), each -> each.progress().dueAt())
                .containsExactly(LATER, LATER);
    }

    @Test
    void backorders_leave_the_deadline_as_it_is() {
        Outcome outcome = it.change(locked -> locked.extension().request(true));

        assertThat(outcome).satisfies(refusedFor(Obstacle.OTHERS_WAITING));
        it.assertUnchanged();
    }

    @Test
    void an_order_gets_more_time_ten_times() {
        for (int i = 0; i < 10; i++) {
            assertThat(request(it)).isInstanceOf(Outcome.Extended.class);
        }

        assertThat(request(it)).satisfies(refusedFor(Obstacle.EXTENSION_LIMIT_REACHED));
    }

    @Test
    void orders_of_sales_and_those_that_cannot_be_paid_get_no_more_time() {
        assertThat(request(anOrderOfASale(WhenOutOfStock.CANCEL).paymentRequested()))
                .satisfies(refusedFor(Obstacle.OTHERS_WAITING));
        assertThat(request(anOrder())).satisfies(refusedFor(Obstacle.WRONG_STATUS));
        assertThat(request(it.at(DUE))).satisfies(refusedFor(Obstacle.DEADLINE_FIXED));
    }

    private static Outcome request(StoredOrder order) {
        return order.change(locked -> locked.extension().request(false));
    }
}
