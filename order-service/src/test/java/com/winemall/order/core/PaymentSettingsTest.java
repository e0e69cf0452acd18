package com.winemall.order.core;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.InvalidSetting;
import org.junit.jupiter.api.Test;

class PaymentSettingsTest {

    @Test
    void a_delivery_cost_that_cannot_be_charged_alone_stops_the_start() {
        assertThatThrownBy(() -> StoredOrder.PAYMENTS.requireChargeable(99))
                .isInstanceOf(InvalidSetting.class)
                .hasMessageContaining("winemall.fulfilment.delivery-cost");
        assertThatCode(() -> StoredOrder.PAYMENTS.requireChargeable(0)).doesNotThrowAnyException();
        assertThatCode(() -> StoredOrder.PAYMENTS.requireChargeable(100))
                .doesNotThrowAnyException();
    }
}
