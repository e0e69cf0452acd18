package com.winemall.order.orders.core.billing;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.aDozen;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.Repricing;
import com.winemall.contracts.WithdrawalReason;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.orders.core.provider.PaymentProvider;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepricingTest {

    @Test
    void the_quote_the_adjustment_and_the_refund_all_name_the_lost_case_discount() {
        var order = aDozen().paid();
        var lost = new Repricing(18_000, 0, 0);
        var three = List.of(new OrderLine(ALMAVIVA, 3));

        var quote =
                order.change(it ->
                        it.adjustments().quoteForCustomer(three, WithdrawalReason.CHANGED_MIND));
        assertThat(quote).contains(new Quote(36_000, 180_000, lost, 0));

        order.cancel(BY_CUSTOMER, ALMAVIVA, 3);
        assertThat(order.event(OrderAdjusted.class).repricing()).isEqualTo(lost);

        var refund = order.refunds.values().iterator().next();
        order.then(it -> it.refunds().applyResponse(refund, new PaymentProvider.Refunded()));
        assertThat(order.event(OrderRefunded.class))
                .extracting(
                        OrderRefunded::amount, OrderRefunded::repriced, OrderRefunded::repricing)
                .containsExactly(36_000L, 18_000L, lost);
    }

    @Test
    void a_waived_amount_covers_the_delivery_first() {
        var repricing = new Repricing(500, 300, 200);

        assertThat(repricing.less(0)).isEqualTo(repricing);
        assertThat(repricing.less(250)).isEqualTo(new Repricing(500, 250, 0));
        assertThat(repricing.less(2_000)).isEqualTo(Repricing.NONE);
    }
}
