package com.winemall.starter.web;

import static org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE;

import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.util.ArrayList;
import java.util.List;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.util.StringUtils;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Tells springdoc the conventions of our APIs, which it cannot read from a controller.
@AutoConfiguration
public class OpenApiAutoConfiguration {

    static {
        // A Caller comes from the access token and is no parameter of the API.
        SpringDocUtils.getConfig()
                .addRequestWrapperToIgnore(Caller.class)
                .replaceWithSchema(StreamingResponseBody.class, of("string").format("binary"))
                .replaceWithSchema(byte[].class, of("string").format("binary"));
    }

    @Bean
    ModelConverter recordSchemas() {
        return new RecordSchemas();
    }

    /// `OrderController.place` becomes `orderPlace`, with the tag `Order`. Generated clients name
    /// their methods and classes after these; springdoc's own ids are numbered, and change when
    /// another method is added.
    @Bean
    OperationCustomizer operationNames() {
        return (operation, handler) -> {
            var declared = handler.getMethodAnnotation(Operation.class);
            if (declared != null) {
                return operation.tags(new ArrayList<>(List.of(declared.tags())));
            }
            var subject = handler.getBeanType().getSimpleName().replaceFirst("Controller$", "");
            return operation
                    .tags(new ArrayList<>(List.of(subject)))
                    .operationId(
                            StringUtils.uncapitalize(subject)
                                    + StringUtils.capitalize(handler.getMethod().getName()));
        };
    }

    /// Adds the access token, so that Swagger UI can send it, and the problem answer of every call.
    @Bean
    OpenApiCustomizer tokenAndProblems() {
        var token = new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer");
        var problem = new MediaType().schema(new JsonSchema().$ref("Problem"));
        return document -> {
            document.info(
                            new Info()
                                    .title("WineMall")
                                    .version("1")
                                    .description(
                                            "Roles, limits and problem codes: docs/http-api.md"))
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
            document.getPaths().values().stream()
                    .flatMap(path -> path.readOperations().stream())
                    .forEach(operation ->
                            operation
                                    .getResponses()
                                    .addApiResponse("default", new ApiResponse().$ref("Problem")));
        };
    }

    /// What [ProblemAnswers] writes. Some codes have further fields.
    private static Schema<?> problem() {
        var field =
                of("object")
                        .addProperty("field", of("string"))
                        .addProperty("message", of("string"));
        return of("object")
                .addProperty("type", of("string"))
                .addProperty("title", of("string"))
                .addProperty("status", of("integer"))
                .addProperty("detail", of("string"))
                .addProperty("instance", of("string"))
                .addProperty("code", of("string"))
                .addProperty("errors", of("array").items(field))
                .addRequiredItem("status")
                .addRequiredItem("code");
    }

    private static Schema<?> of(String type) {
        return new JsonSchema().typesItem(type);
    }
}
