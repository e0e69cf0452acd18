package com.winemall.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plants changes in a sample API. Each row has a JSON pointer, where `#` stands for the schemas,
/// and the new value. An empty value removes the element.
class BreakingChangesTest {

    private static final JsonNode RELEASED =
            Project.yaml(Path.of("src/test/resources/sample-openapi.yaml"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /paths/~1api~1addresses | | get /api/addresses was removed
                    /paths/~1api~1addresses/get/responses/200 | | 200 was removed
                    /paths/~1api~1addresses/get/parameters | [{in: query, name: q, required: true}] | query.q is now required
                    /paths/~1.well-known~1jwks.json/get/security | | needs a token
                    /webhooks/order | | post order was removed
                    /webhooks/order/post/parameters | | header.webhook-id was removed
                    /#/DeliveryQuote/properties/freeFrom | | freeFrom was removed
                    /#/DeliveryQuote/required | | cost may now be absent
                    /#/DeliveryQuote/properties/cost/type | string | cost has another type
                    /#/DeliveryQuote/properties/cost/type | [integer, "null"] | cost has another type
                    /#/DeliveryQuote/properties/cost/format | int32 | cost has another format
                    /#/DeliveryQuery/properties/country | | country was removed
                    /#/DeliveryQuery/required | [bottles] | bottles is now required
                    /#/DeliveryQuery/properties/bottles/maximum | 12 | has a lower maximum
                    /#/DeliveryQuery/properties/country/minLength | 2 | has a higher minLength
                    /#/DeliveryQuery/properties/country/enum | [KR] | country has lost a value
                    /#/DeliveryQuery/properties/country/pattern | K. | has a new pattern
                    /#/OrderWebhook/properties/timestamp | | timestamp was removed
                    /#/OrderWebhook/properties/type/enum | [order.ready] | type has lost a value
                    /#/Problem/properties/errors/items/properties/field | | errors[].field was removed
                    """)
    void a_breaking_change_is_found(String pointer, String value, String expected)
            throws IOException {
        assertThat(BreakingChanges.between(RELEASED, changed(pointer, value)))
                .anyMatch(change -> change.endsWith(expected));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /paths/~1api~1clubs | {get: {}}
                    /paths/~1api~1addresses/get/parameters | [{in: query, name: q}]
                    /paths/~1api~1addresses/get/summary | Other words
                    /#/DeliveryQuote/properties/days | {type: integer}
                    /#/DeliveryQuote/required | [cost, freeFrom]
                    /#/DeliveryQuery/properties/city | {type: string}
                    /#/DeliveryQuery/properties/bottles/maximum |
                    /#/AddressQuery/required |
                    """)
    void a_compatible_change_is_allowed(String pointer, String value) throws IOException {
        assertThat(BreakingChanges.between(RELEASED, changed(pointer, value))).isEmpty();
    }

    private static JsonNode changed(String pointer, String value) throws IOException {
        JsonNode document = RELEASED.deepCopy();
        var path = JsonPointer.compile(pointer.replace("#", "components/schemas"));
        var parent = (ObjectNode) document.requiredAt(path.head());
        var name = path.last().getMatchingProperty();
        if (value == null) {
            parent.remove(name);
        } else {
            parent.set(name, new YAMLMapper().readTree(value));
        }
        assertThat(document).isNotEqualTo(RELEASED);
        return document;
    }
}
