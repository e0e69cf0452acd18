package com.winemall.order.orders.core.payments;

import static com.winemall.order.orders.core.StoredOrder.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.InvalidSettingException;
import org.junit.jupiter.api.Test;

class PaymentSettingsTest {

    @Test
    void a_delivery_cost_that_cannot_be_charged_alone_stops_the_start() {
        assertThatThrownBy(() -> PAYMENTS.requireChargeable(99))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("winemall.fulfilment.delivery-cost");
        assertThatCode(() -> PAYMENTS.requireChargeable(0)).doesNotThrowAnyException();
        assertThatCode(() -> PAYMENTS.requireChargeable(100)).doesNotThrowAnyException();
    }
}
