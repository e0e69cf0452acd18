package com.winemall.order.orders.core.billing;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.aDozen;
import static com.winemall.order.orders.core.StoredOrder.aDozenWith;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.order.orders.core.payments.PaymentProvider;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepricingTest {

    @Test
    void the_quote_the_adjustment_and_the_refund_all_name_the_lost_case_discount() {
        var order = aDozen().paid();
        var lost =
                new Repricing(
                        18_000,
                        0,
                        0,
                        List.of(new NamedSaving(LocalizedText.of("Any twelve"), 24_000)),
                        null);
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

    /// Nine bottles cost 180,000 won before the code, and twelve 216,000.
    @ParameterizedTest
    @CsvSource({"7, , 15120, 167400", "7, 13000, 13000, 167400", "100, 10000, 10000, 170000"})
    void the_kept_bottles_get_the_promo_code_as_a_new_basket_would(
            int percent, Long max, long discount, long total) {
        var order =
                aDozenWith(new PromoCodeTerms(percent, max, WineSelection.ALL, false), discount)
                        .paid();

        order.cancel(BY_CUSTOMER, ALMAVIVA, 3);

        assertThat(order.order.total()).isEqualTo(total);
        assertThat(order.payment.refunded()).isEqualTo(216_000 - discount - total);
        assertThat(order.event(OrderAdjusted.class).repricing().promoCodeLost()).isZero();
    }

    @Test
    void an_order_that_does_not_know_the_terms_of_its_code_keeps_the_share_of_each_bottle() {
        var order = aDozenWith(null, 15_120).paid();

        order.cancel(BY_CUSTOMER, ALMAVIVA, 3);

        assertThat(order.order.total()).isEqualTo(180_000 - 11_340);
    }

    @Test
    void a_waived_amount_covers_the_delivery_first() {
        var repricing = new Repricing(500, 300, 200);

        assertThat(repricing.less(0)).isEqualTo(repricing);
        assertThat(repricing.less(250)).isEqualTo(new Repricing(500, 250, 0));
        assertThat(repricing.less(2_000)).isEqualTo(Repricing.NONE);
    }
}
