package com.winemall.order.orders;

import static com.winemall.order.orders.WireNameConverterFactory.CONVERSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import org.junit.jupiter.api.Test;
import org.springframework.core.convert.ConversionFailedException;

class WireNameConverterFactoryTest {

    @Test
    void a_constant_is_read_by_its_name_on_the_wire_only() {
        assertThat(CONVERSIONS.convert("RESERVED", OrderStatus.class))
                .isEqualTo(OrderStatus.BACKORDERED);
        assertThat(CONVERSIONS.convert("PAYING", OrderStatus.class)).isEqualTo(OrderStatus.PAYING);
        assertThat(CONVERSIONS.convert("WISHED", Action.class)).isEqualTo(Action.REQUESTED);
        assertThatThrownBy(() -> CONVERSIONS.convert("BACKORDERED", OrderStatus.class))
                .isInstanceOf(ConversionFailedException.class);
    }

    @Test
    void an_empty_parameter_is_absent() {
        assertThat(CONVERSIONS.convert("", OrderStatus.class)).isNull();
    }
}
