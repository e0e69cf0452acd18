package com.winemall.allinone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.winemall.gateway.access.PublicPaths;
import com.winemall.javadoc.JavadocReader;
import com.winemall.notification.webhook.WebhookDescriptionCustomizer;
import com.winemall.order.settings.forms.SettingSchemaConverter;
import com.winemall.product.catalogue.ProductSchemaCustomizer;
import com.winemall.starter.openapi.OpenApiAutoConfiguration;
import com.winemall.user.validation.ConstraintSchemaCustomizer;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.core.util.Yaml31;
import io.swagger.v3.oas.models.media.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springdoc.core.configuration.SpringDocConfiguration;
import org.springdoc.core.configuration.SpringDocSecurityConfiguration;
import org.springdoc.core.properties.SpringDocConfigProperties;
import org.springdoc.webmvc.core.configuration.SpringDocWebMvcConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.AntPathMatcher;
import tools.jackson.databind.JsonNode;

/// Has springdoc describe the controllers of all services in one document, as each service does for
/// its own. No service is started.
class OpenApiTest {

    private static final Path DOCUMENT = Path.of("../../docs/reference/openapi.yaml");
    private static final Path ROLES_OF_THE_CONSOLE =
            Path.of("../../frontend/src/main/web/console/roles.json");
    private static final String HOW_TO_WRITE =
            "mvn test -pl deploy/all-in-one -am -Dtest=OpenApiTest -Dwinemall.openapi.write=true";

    private static final Map<String, Set<Class<?>>> TYPES_BY_NAME = new HashMap<>();
    private static String yaml = "";

    @BeforeAll
    static void describe() throws IOException {
        var defaults =
                new YamlPropertySourceLoader()
                        .load("defaults", new ClassPathResource("service-defaults.yaml"))
                        .getFirst();
        new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(
                                WebMvcAutoConfiguration.class,
                                SpringDocConfiguration.class,
                                SpringDocConfigProperties.class,
                                SpringDocSecurityConfiguration.class,
                                SpringDocWebMvcConfiguration.class,
                                OpenApiAutoConfiguration.class))
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(defaults))
                .withPropertyValues("springdoc.writer-with-order-by-keys=true")
                .withInitializer(AllControllers::addTo)
                .withBean(WebhookDescriptionCustomizer.class)
                // Order matters: this describes the webhook payloads added above, and
                // ProductSchemaCustomizer copies its descriptions.
                .withBean(JavadocDescriptions.class, new JavadocReader(Path.of("../..")))
                .withBean(ProductSchemaCustomizer.class)
                .withBean(SettingSchemaConverter.class)
                .withBean(NameRecorder.class)
                .withBean(ConstraintSchemaCustomizer.class)
                .run(context ->
                        yaml =
                                MockMvcBuilders.webAppContextSetup(context)
                                        .build()
                                        .perform(get("http://localhost:8080/v3/api-docs.yaml"))
                                        .andReturn()
                                        .getResponse()
                                        .getContentAsString(UTF_8));
    }

    @Test
    void the_document_is_up_to_date() throws IOException {
        assertGenerated(
                DOCUMENT, "# Generated from the controllers: " + HOW_TO_WRITE + "\n" + yaml);
    }

    /// The console shows a page or a button only to staff who may make its call.
    @Test
    void the_roles_of_the_console_are_up_to_date() throws IOException {
        var lines = new StringJoiner(",\n", "{\n", "\n}\n");
        calls().forEach((call, operation) -> {
            var roles = operation.path("x-roles").toString();
            if (operation.has("x-roles") && !roles.contains("CUSTOMER")) {
                lines.add("  \"" + call + "\": " + roles.replace(",", ", "));
            }
        });

        assertGenerated(ROLES_OF_THE_CONSOLE, lines.toString());
    }

    private static void assertGenerated(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("winemall.openapi.write")) {
            Files.writeString(file, expected, UTF_8);
        }

        assertThat(file)
                .as("outdated; create it again: %s", HOW_TO_WRITE)
                .content(UTF_8)
                .isEqualTo(expected);
    }

    /// springdoc would describe both by the schema of one.
    @Test
    void no_two_types_have_the_same_name() {
        assertThat(TYPES_BY_NAME.values())
                .isNotEmpty()
                .filteredOn(types -> types.size() > 1)
                .as("rename them, or give them @Schema(name = …)")
                .isEmpty();
    }

    /// springdoc says "any object" of a `ResponseEntity<?>` without an `@ApiResponse`.
    @Test
    void every_response_has_a_type() throws IOException {
        assertThat(operations())
                .filteredOn(operation ->
                        operation.get("responses").findValues("schema").stream()
                                .anyMatch(schema ->
                                        schema.isEmpty()
                                                || schema.toString()
                                                        .equals("{\"type\":\"object\"}")))
                .extracting(operation -> operation.get("operationId"))
                .isEmpty();
    }

    /// Generated clients would send it as one value, which the services ignore.
    @Test
    void no_parameter_is_an_object() throws IOException {
        assertThat(operations())
                .filteredOn(operation -> operation.path("parameters").findValue("$ref") != null)
                .extracting(operation -> operation.get("operationId"))
                .isEmpty();
    }

    /// `GeneratedClientIT` shows what a client does with this mark.
    @Test
    void only_the_optional_lists_of_requests_are_marked_so_that_clients_leave_them_out()
            throws IOException {
        var fields = fields();

        assertThat(fields.keySet())
                .filteredOn(name -> fields.get(name).path("x-nullable").asBoolean())
                .contains(
                        "ProductChange.grapes",
                        "NewRefund.lines",
                        "Cancellation.lines",
                        "NewSale.items",
                        "PaymentMethodForm.groupIds")
                .doesNotContain("NewOrder.lines", "NewRefund.amount", "OrderView.bought");
    }

    @Test
    void every_schema_field_and_parameter_has_a_description() throws IOException {
        var elements = fields();
        Yaml31.mapper().readTree(yaml).at("/components/schemas").forEachEntry(elements::put);
        calls().forEach((call, operation) ->
                operation
                        .path("parameters")
                        .forEach(it -> elements.put(call + " " + it.get("name").asString(), it)));

        assertThat(elements.keySet())
                .contains("RefundView", "RefundView.delivery", "GET /api/orders/{id} id")
                .filteredOn(name -> !elements.get(name).has("description"))
                .as("give them Javadoc, or a @param tag")
                .isEmpty();
    }

    @Test
    void every_amount_names_its_unit() throws IOException {
        var fields = fields();

        assertThat(fields.keySet())
                .filteredOn(name -> name.matches("(?i).*(amount|price|fee|subtotal|discount)"))
                .filteredOn(name -> fields.get(name).path("format").asString("").equals("int64"))
                .isNotEmpty()
                .allMatch(name ->
                        fields.get(name).path("description").asString("").contains("minor unit"));
    }

    @Test
    void every_operation_has_a_summary() throws IOException {
        assertThat(operations())
                .filteredOn(operation -> !operation.has("summary"))
                .extracting(operation -> operation.get("operationId"))
                .as("give them an @Operation(summary = …)")
                .isEmpty();
    }

    @Test
    void every_operation_has_a_description_before_its_roles() throws IOException {
        assertThat(operations())
                .filteredOn(operation ->
                        operation.get("description").asString().strip().startsWith("**Roles"))
                .extracting(operation -> operation.get("operationId"))
                .as("give them an @Operation(description = …)")
                .isEmpty();
    }

    @Test
    void every_tag_belongs_to_one_task() throws IOException {
        var document = Yaml31.mapper().readTree(yaml);
        var used =
                Stream.of("paths", "webhooks")
                        .flatMap(section -> document.get(section).valueStream())
                        .flatMap(JsonNode::valueStream)
                        .map(operation -> operation.at("/tags/0"))
                        .distinct()
                        .toList();

        assertThat(
                        document.get("x-tagGroups")
                                .valueStream()
                                .flatMap(task -> task.get("tags").valueStream()))
                .as("the tags in openapi-tasks.yaml")
                .containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void the_main_endpoints_have_examples() throws IOException {
        var calls = calls();

        assertThat(List.of("POST /api/auth/login", "POST /api/orders", "POST /api/products"))
                .allMatch(call -> calls.get(call).path("requestBody").findValue("example") != null);
    }

    /// The gateway serves `/api/shop` itself, to all visitors. It also lets a few calls pass that
    /// look like a public one, such as `/api/products/shortages`, and their service rejects them.
    @Test
    void the_gateway_lets_visitors_through_to_the_public_operations() throws IOException {
        var calls = calls();
        calls.keySet().removeIf(call -> call.matches("GET /api/shop(/.*)?"));
        var open = calls.keySet().stream().filter(call -> calls.get(call).has("security")).toList();

        assertThat(open).contains("GET /api/products").doesNotContain("POST /api/orders");
        for (var call : calls.keySet()) {
            var parts = call.split(" ", 2);
            assertThat(
                            PublicPaths.include(
                                    HttpMethod.valueOf(parts[0]),
                                    PathContainer.parsePath(parts[1])))
                    .as("whether PublicPaths includes %s", call)
                    .isEqualTo(open.stream().anyMatch(it -> new AntPathMatcher().match(it, call)));
        }
    }

    /// Returns the operations by names such as `GET /api/orders/{id}`, in the document's order.
    private static Map<String, JsonNode> calls() throws IOException {
        Map<String, JsonNode> calls = new LinkedHashMap<>();
        Yaml31.mapper()
                .readTree(yaml)
                .get("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, operation) ->
                                calls.put(
                                        method.toUpperCase(Locale.ROOT) + " " + path, operation)));
        return calls;
    }

    /// Returns the fields of all schemas by names such as `OrderView.total`.
    private static Map<String, JsonNode> fields() throws IOException {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        Yaml31.mapper()
                .readTree(yaml)
                .at("/components/schemas")
                .forEachEntry((name, schema) ->
                        schema.findValues("properties")
                                .forEach(it ->
                                        it.forEachEntry((field, value) ->
                                                fields.put(name + "." + field, value))));
        return fields;
    }

    private static Stream<JsonNode> operations() throws IOException {
        return calls().values().stream();
    }

    private static final class NameRecorder implements ModelConverter {

        @Override
        public @Nullable Schema<?> resolve(
                AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
            Schema<?> schema = chain.next().resolve(type, context, chain);
            var raw = Json31.mapper().constructType(type.getType()).getRawClass();
            if (schema != null && schema.get$ref() != null && raw.isRecord()) {
                TYPES_BY_NAME.computeIfAbsent(schema.get$ref(), _ -> new HashSet<>()).add(raw);
            }
            return schema;
        }
    }
}
