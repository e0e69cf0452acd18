package com.winemall.order.orders.placement;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.validation.Validation;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NewOrderTest {

    @Test
    void an_order_can_have_more_mixed_cases_than_lines() {
        var lines = List.of(new NewOrder.Line(UUID.randomUUID(), 126, null));
        var cases = Stream.generate(() -> new NewOrder.CaseLine(UUID.randomUUID(), 1)).limit(21);
        var order = new NewOrder(lines, null, null, null, null, null, null, cases.toList());

        try (var validators = Validation.buildDefaultValidatorFactory()) {
            assertThat(validators.getValidator().validate(order)).isEmpty();
        }
    }
}
