package com.winemall.order.orders.core.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class VatRateTest {

    private static final VatRate OF_SHOP = new VatRate(null, BigDecimal.TEN, false);

    @Test
    void the_same_percentage_taxes_alike_wherever_it_comes_from() {
        var ofZone = new VatRate("Jeju", new BigDecimal("10.0"), false);

        assertThat(ofZone.hasZone()).isTrue();
        assertThat(ofZone.taxesLike(OF_SHOP)).isTrue();
    }

    @Test
    void a_rate_of_zero_differs_from_other_rates_from_an_export_and_from_no_rate() {
        var zero = new VatRate("Jeju", BigDecimal.ZERO, false);

        assertThat(zero.taxesLike(OF_SHOP)).isFalse();
        assertThat(zero.taxesLike(new VatRate("Jeju", BigDecimal.ZERO, true))).isFalse();
        assertThat(zero.taxesLike(new VatRate(null, null, false))).isFalse();
    }
}
