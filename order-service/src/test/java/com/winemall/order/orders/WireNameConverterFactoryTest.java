package com.winemall.order.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.orders.core.order.OrderStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.support.DefaultConversionService;

class WireNameConverterFactoryTest {

    private final DefaultConversionService conversions = new DefaultConversionService();

    @BeforeEach
    void register() {
        conversions.addConverterFactory(new WireNameConverterFactory());
    }

    @Test
    void a_constant_is_read_by_its_name_on_the_wire_only() {
        assertThat(conversions.convert("RESERVED", OrderStatus.class))
                .isEqualTo(OrderStatus.BACKORDERED);
        assertThat(conversions.convert("PAYING", OrderStatus.class)).isEqualTo(OrderStatus.PAYING);
        assertThatThrownBy(() -> conversions.convert("BACKORDERED", OrderStatus.class))
                .isInstanceOf(ConversionFailedException.class);
    }

    @Test
    void an_empty_parameter_is_absent() {
        assertThat(conversions.convert("", OrderStatus.class)).isNull();
    }
}
