package com.winemall.starter.openapi;

import static org.springframework.http.MediaType.APPLICATION_JSON_VALUE;
import static org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE;

import com.winemall.starter.web.Caller;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.util.Yaml31;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.info.License;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.util.StringUtils;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Configures springdoc with the conventions of our APIs, which it cannot read from a controller.
@AutoConfiguration
public class OpenApiAutoConfiguration {

    /// `tools/version` writes this.
    private static final String VERSION = "2.2.0-SNAPSHOT";

    private static final String INTRODUCTION =
            """
            ## Authenticate

            Sign up with `POST /api/users`, and log in to get a JWT:

            ```sh
            curl localhost:8080/api/auth/login --json '{"email":"kim@example.com","password":"a long secret"}'
            ```

            Send the response's `accessToken` as `Authorization: Bearer …`, or paste it under \
            **Authorize**. Integrations send an API key in the same header.

            ## Place an order

            Pick a product ID from `GET /api/products`. `Prefer: wait` returns the saga's outcome, \
            and `Idempotency-Key` makes a retry safe.

            ```sh
            curl localhost:8080/api/orders -H "Authorization: Bearer $token" \\
              -H 'Prefer: wait=5' -H 'Idempotency-Key: my-first-order' \\
              --json '{"lines":[{"productId":"'$product'","quantity":2}]}'
            ```

            The status `NOTPAYED` means that the stock is reserved until `paymentDueAt`. Pay before \
            then; the local mall accepts this test token:

            ```sh
            curl localhost:8080/api/orders/$order/payment -H "Authorization: Bearer $token" \\
              --json '{"method":"CARD","token":"tok_ok"}'
            ```

            ## Conventions

            Amounts are integers in minor units of the shop's currency. Each operation lists its \
            roles, and the caller needs one of them. Every user has the role `CUSTOMER`, and no \
            API key has it. `docs/reference/http-api.md` covers pagination, rate limits and idempotency.

            Errors are RFC 9457 problem details. Besides its own problem codes, every operation \
            can return %s.\
            """
                    .formatted(OperationDescriptionCustomizer.toMarkdown(DeclaredProblems.COMMON));

    static {
        // These come from the access token, and are no parameters of the API.
        SpringDocUtils.getConfig()
                .addRequestWrapperToIgnore(Caller.class, Jwt.class)
                .replaceWithSchema(StreamingResponseBody.class, of("string").format("binary"))
                .replaceWithSchema(ZoneId.class, of("string"))
                .replaceWithSchema(Currency.class, of("string"))
                .replaceWithSchema(byte[].class, of("string").format("binary"));
    }

    @Bean
    ModelConverter recordSchemas() {
        return new RecordSchemaConverter();
    }

    @Bean
    ModelConverter languageSchemas() {
        return new LanguageSchemaConverter();
    }

    @Bean
    OpenApiCustomizer optionalLists() {
        return new OptionalListCustomizer();
    }

    /// `OrderController.place` becomes `orderPlace`, with the tag `Order`. Generated clients name
    /// their methods and classes after these; springdoc's own ids are numbered, and change when
    /// another method is added. A controller that was renamed keeps its earlier name in a [Tag].
    @Bean
    OperationCustomizer operationNames() {
        return (operation, handler) -> {
            var declared = handler.getMethodAnnotation(Operation.class);
            if (declared != null && !declared.operationId().isEmpty()) {
                return operation.tags(new ArrayList<>(List.of(declared.tags())));
            }
            var controller = handler.getBeanType();
            var tag = controller.getAnnotation(Tag.class);
            var subject =
                    tag == null
                            ? controller.getSimpleName().replaceFirst("Controller$", "")
                            : tag.name();
            return operation
                    .tags(new ArrayList<>(List.of(subject)))
                    .operationId(
                            StringUtils.uncapitalize(subject)
                                    + StringUtils.capitalize(handler.getMethod().getName()));
        };
    }

    @Bean
    OpenApiCustomizer operationDescriptions(
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
        return new OperationDescriptionCustomizer(mappings.getHandlerMethods());
    }

    @Bean
    HandlerExceptionResolver undeclaredProblemLog() {
        return new UndeclaredProblemLog();
    }

    @Bean
    OpenApiCustomizer tasks() {
        var file = new ClassPathResource("openapi-tasks.yaml", getClass().getClassLoader());
        return document -> {
            try {
                document.addExtension(
                        "x-tagGroups", Yaml31.mapper().readTree(file.getContentAsByteArray()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /// Adds the access token, so that Swagger UI can send it, and the error response of every
    /// operation.
    @Bean
    OpenApiCustomizer tokenAndProblems() {
        var token = new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer");
        var problem = new MediaType().schema(new JsonSchema().$ref("Problem"));
        return document -> {
            document.info(
                            new Info()
                                    .title("WineMall")
                                    .version(VERSION)
                                    .license(
                                            new License()
                                                    .name("Apache-2.0")
                                                    .identifier("Apache-2.0"))
                                    .description(INTRODUCTION))
                    .schemaRequirement("token", token)
                    .addSecurityItem(new SecurityRequirement().addList("token"))
                    .schema("Problem", problem())
                    .getComponents()
                    .addResponses(
                            "Problem",
                            new ApiResponse()
                                    .description("RFC 9457. Switch on `code`.")
                                    .content(
                                            new Content()
                                                    .addMediaType(
                                                            APPLICATION_PROBLEM_JSON_VALUE,
                                                            problem)));
            operations(document)
                    .forEach(operation ->
                            operation
                                    .getResponses()
                                    .addApiResponse("default", new ApiResponse().$ref("Problem")));
        };
    }

    /// A list that can also be downloaded as a file is described by its JSON alone. Generators
    /// would otherwise give it the type "a page or a string".
    @Bean
    OpenApiCustomizer fileDescriptions() {
        return document ->
                operations(document)
                        .flatMap(
                                operation -> Stream.ofNullable(operation.getResponses().get("200")))
                        .filter(response ->
                                response.getContent() != null
                                        && response.getContent().size() > 1
                                        && response.getContent()
                                                .containsKey(APPLICATION_JSON_VALUE))
                        .forEach(OpenApiAutoConfiguration::describeFilesInWords);
    }

    private static void describeFilesInWords(ApiResponse response) {
        var types = response.getContent().keySet();
        var files =
                types.stream()
                        .filter(type -> !type.equals(APPLICATION_JSON_VALUE))
                        .sorted()
                        .toList();
        files.forEach(types::remove);
        response.setDescription(
                "The response is a file instead if `Accept` is "
                        + String.join(" or ", files)
                        + ".");
    }

    static Stream<io.swagger.v3.oas.models.Operation> operations(OpenAPI document) {
        return document.getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream());
    }

    /// Bean Validation matches a pattern against the whole text, and JSON Schema against any part.
    @Bean
    OpenApiCustomizer wholeTextPatterns() {
        return document -> {
            document.getComponents()
                    .getSchemas()
                    .values()
                    .forEach(OpenApiAutoConfiguration::anchor);
            operations(document)
                    .flatMap(operation ->
                            Stream.ofNullable(operation.getParameters()).flatMap(List::stream))
                    .forEach(parameter -> anchor(parameter.getSchema()));
        };
    }

    private static void anchor(@Nullable Schema<?> schema) {
        if (schema == null) {
            return;
        }
        if (schema.getPattern() != null && !schema.getPattern().startsWith("^")) {
            schema.setPattern("^(?:" + schema.getPattern() + ")$");
        }
        anchor(schema.getItems());
        if (schema.getProperties() != null) {
            schema.getProperties().values().forEach(OpenApiAutoConfiguration::anchor);
        }
    }

    /// What `ProblemWriter` writes. Some codes have further fields.
    private static Schema<?> problem() {
        var field =
                of("object")
                        .addProperty("field", text("The path of the invalid field."))
                        .addProperty("message", text("What is wrong with its value."));
        return of("object")
                .description("An error response: RFC 9457 problem details.")
                .addProperty("type", text("A URI that identifies the problem type."))
                .addProperty("title", text("A short summary of the problem type."))
                .addProperty("status", of("integer").description("The HTTP status code."))
                .addProperty("detail", text("An explanation of this occurrence."))
                .addProperty("instance", text("The request path."))
                .addProperty("code", text("The stable, machine-readable problem code."))
                .addProperty(
                        "errors",
                        of("array").items(field).description("The validation errors, by field."))
                .addRequiredItem("status")
                .addRequiredItem("code");
    }

    private static Schema<?> text(String description) {
        return of("string").description(description);
    }

    private static Schema<?> of(String type) {
        return new JsonSchema().typesItem(type);
    }
}
