package com.winemall.allinone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.fasterxml.jackson.databind.JsonNode;
import com.winemall.notification.webhook.WebhookDescriptions;
import com.winemall.product.catalogue.ProductSchemas;
import com.winemall.starter.openapi.OpenApiAutoConfiguration;
import com.winemall.test.CallRoles;
import com.winemall.user.member.ConstraintSchemas;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.core.util.Yaml31;
import io.swagger.v3.oas.models.media.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.ClassUtils;

/// Has springdoc describe the controllers of all services in one document, as each service does for
/// its own. No service is started.
class OpenApiTest {

    private static final Path DOCUMENT = Path.of("../../docs/openapi.yaml");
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
                .withInitializer(OpenApiTest::addControllers)
                .withBean(ProductSchemas.class)
                .withBean(WebhookDescriptions.class)
                .withBean(NameRecorder.class)
                .withBean(ConstraintSchemas.class)
                .run(context ->
                        yaml =
                                MockMvcBuilders.webAppContextSetup(context)
                                        .build()
                                        .perform(get("http://localhost:8080/v3/api-docs.yaml"))
                                        .andReturn()
                                        .getResponse()
                                        .getContentAsString(UTF_8));
    }

    /// Without their dependencies: only their signatures are read.
    private static void addControllers(ConfigurableApplicationContext context) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Controller.class));
        for (var found : scanner.findCandidateComponents("com.winemall")) {
            var type = ClassUtils.resolveClassName(found.getBeanClassName(), null);
            context.getBeanFactory()
                    .registerSingleton(type.getName(), new ObjenesisStd().newInstance(type));
        }
    }

    @Test
    void the_document_is_up_to_date() throws IOException {
        var expected = "# Generated from the controllers: " + HOW_TO_WRITE + "\n" + yaml;
        if (Boolean.getBoolean("winemall.openapi.write")) {
            Files.writeString(DOCUMENT, expected, UTF_8);
        }

        assertThat(DOCUMENT)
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
    void every_answer_has_a_type() throws IOException {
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
        List<String> marked = new ArrayList<>();
        Yaml31.mapper()
                .readTree(yaml)
                .at("/components/schemas")
                .forEachEntry((name, schema) ->
                        schema.path("properties")
                                .forEachEntry((field, value) -> {
                                    if (value.path("x-nullable").asBoolean()) {
                                        marked.add(name + "." + field);
                                    }
                                }));

        assertThat(marked)
                .contains(
                        "ProductChange.grapes",
                        "NewRefund.lines",
                        "Cancellation.lines",
                        "NewEvent.items",
                        "WayForm.groupIds")
                .doesNotContain("NewOrder.lines", "NewRefund.amount", "OrderView.bought");
    }

    @Test
    void every_operation_has_a_summary() throws IOException {
        assertThat(operations())
                .filteredOn(operation -> !operation.has("summary"))
                .extracting(operation -> operation.get("operationId"))
                .as("give them an @Operation(summary = …)")
                .isEmpty();
    }

    /// The gateway answers `/api/shop` itself, to all visitors.
    @Test
    void exactly_the_calls_that_need_no_token_are_marked_as_public() throws IOException {
        List<String> marked = new ArrayList<>();
        Yaml31.mapper()
                .readTree(yaml)
                .get("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, operation) -> {
                            if (operation.has("security") && !path.startsWith("/api/shop")) {
                                marked.add(
                                        method.toUpperCase(Locale.ROOT)
                                                + " "
                                                + path
                                                + ": "
                                                + CallRoles.ANYONE);
                            }
                        }));

        assertThat(marked)
                .as("a public call has an empty @SecurityRequirements")
                .containsExactlyInAnyOrderElementsOf(
                        CallRoles.lines().stream()
                                .filter(line ->
                                        line.matches(
                                                "\\w+ /(api|\\.well-known)/.*: "
                                                        + CallRoles.ANYONE))
                                .toList());
    }

    private static Stream<JsonNode> operations() throws IOException {
        return Yaml31.mapper()
                .readTree(yaml)
                .get("paths")
                .valueStream()
                .flatMap(JsonNode::valueStream);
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
