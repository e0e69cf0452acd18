package com.winemall.product.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.ProductFieldBinder;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Validation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ProductFieldBinderTest {

    private static final ProductFieldBinder FIELDS =
            new ProductFieldBinder(
                    JsonMapper.shared(), Validation.buildDefaultValidatorFactory().getValidator());

    private final NewProduct product =
            FIELDS.ofRequest(
                    json(
                            """
                            {"name":"Merle","nameKo":"메를","producer":"Exemple","type":"RED",
                             "country":"France","price":2000,"initialStock":4,"reorderQuantity":12}
                            """));

    @Test
    void an_empty_change_keeps_every_field() {
        assertThat(changed("{}")).isEqualTo(product);
    }

    @Test
    void a_translation_has_the_constraints_of_its_field_and_is_named_as_it_was_sent() {
        var changed = changed("{\"producerKo\":\" \",\"grapes\":[\"Gamay\",\"\"]}");

        assertThat(FIELDS.violations(changed))
                .extracting(InvalidField::field)
                .containsExactlyInAnyOrder("producerKo", "grapes[1]");
    }

    @Test
    void a_language_without_texts_is_not_stored() {
        assertThat(product.translations().byLanguage())
                .isEqualTo(Map.of("ko", Map.of("name", "메를")));
        assertThat(changed("{\"nameKo\":null}").translations().byLanguage()).isEmpty();
    }

    @Test
    void a_change_rejects_an_unknown_field_of_a_nested_object() {
        var fields =
                new ProductChange(
                                json("{\"scores\":[{\"critic\":\"JR\",\"of\":20,\"points\":17}]}"))
                        .applyTo(product);

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> FIELDS.strict().ofRequest(fields))
                .extracting(it -> it.members().get("errors"))
                .isEqualTo(
                        List.of(
                                new InvalidField(
                                        "scores[0].of", "is unknown or cannot be changed")));
    }

    private NewProduct changed(String change) {
        return FIELDS.strict().read(new ProductChange(json(change)).applyTo(product));
    }

    private static ObjectNode json(String text) {
        return JsonMapper.shared().readValue(text, ObjectNode.class);
    }
}
