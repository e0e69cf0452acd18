package com.winemall.order.sales.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import tools.jackson.databind.json.JsonMapper;

class NewSaleTest {

    @Test
    void all_missing_fields_are_named_at_once() {
        assertThat(invalidFields("{}"))
                .containsExactlyInAnyOrder("name", "productId", "quantity", "startsAt", "endsAt");
        assertThat(invalidFields("{\"quantity\":1}"))
                .containsExactlyInAnyOrder("name", "productId", "startsAt", "endsAt");
    }

    @Test
    void items_take_the_place_of_the_wine_and_its_quantity() {
        var body = "{\"items\":[{\"productId\":\"%s\",\"quantity\":1}]}".formatted(new UUID(0, 1));

        assertThat(invalidFields(body)).containsExactlyInAnyOrder("name", "startsAt", "endsAt");
    }

    private static List<String> invalidFields(String body) {
        var sale = JsonMapper.shared().readValue(body, NewSale.class);
        var errors = new BeanPropertyBindingResult(sale, "body");
        try (var validator = new LocalValidatorFactoryBean()) {
            validator.afterPropertiesSet();
            validator.validate(sale, errors);
        }
        return errors.getFieldErrors().stream().map(FieldError::getField).toList();
    }
}
