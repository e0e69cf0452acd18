package com.winemall.order.orders.core;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.InvalidSetting;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaymentSettingsTest {

    @Test
    void a_delivery_cost_that_cannot_be_charged_alone_stops_the_start() {
        assertThatThrownBy(() -> withDeliveryCost(99))
                .isInstanceOf(InvalidSetting.class)
                .hasMessageContaining("winemall.fulfilment.delivery-cost");
        assertThatCode(() -> withDeliveryCost(0)).doesNotThrowAnyException();
        assertThatCode(() -> withDeliveryCost(100)).doesNotThrowAnyException();
    }

    private static OrderSettings withDeliveryCost(long cost) {
        var fulfilment = new FulfilmentSettings(false, true, Duration.ZERO, List.of(), cost, null);
        return new OrderSettings(
                StoredOrder.TIMES,
                fulfilment,
                StoredOrder.PAYMENTS,
                StoredOrder.WON,
                ZoneOffset.UTC);
    }
}
