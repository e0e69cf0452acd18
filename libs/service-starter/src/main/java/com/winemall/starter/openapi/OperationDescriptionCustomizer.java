package com.winemall.starter.openapi;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.springframework.http.MediaType.APPLICATION_JSON_VALUE;

import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

/// Adds to each operation its roles, its problem codes and its examples (ADR 43). Tools find the
/// first two in `x-roles` and `x-problem-codes`. They are repeated in the description, because that
/// is all that Swagger UI and generated clients show.
final class OperationDescriptionCustomizer implements OpenApiCustomizer {

    /// Swagger UI would keep the line breaks of a text block inside a paragraph or a list's item.
    private static final Pattern WRAPPED_LINE = Pattern.compile("(?<=\\S)\n *(?!- )(?=\\S)");

    private final Map<RequestMappingInfo, HandlerMethod> handlers;

    OperationDescriptionCustomizer(Map<RequestMappingInfo, HandlerMethod> handlers) {
        this.handlers = handlers;
    }

    @Override
    public void customise(OpenAPI document) {
        for (var path : document.getPaths().entrySet()) {
            for (var operation : path.getValue().readOperationsMap().entrySet()) {
                var method = RequestMethod.valueOf(operation.getKey().name());
                describe(operation.getValue(), path.getKey(), handlersOf(method, path.getKey()));
            }
        }
    }

    /// An operation has several methods if they differ in a media type or a parameter.
    private List<HandlerMethod> handlersOf(RequestMethod method, String path) {
        return handlers.entrySet().stream()
                .filter(it -> it.getKey().getPatternValues().contains(path))
                .filter(it -> it.getKey().getMethodsCondition().getMethods().contains(method))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static void describe(Operation operation, String path, List<HandlerMethod> methods) {
        var declared =
                methods.stream()
                        .flatMap(it -> AccessRules.rolesOf(it).stream())
                        .collect(Collectors.toSet());
        var problems =
                methods.stream()
                        .flatMap(it -> DeclaredProblems.of(it, path).stream())
                        .distinct()
                        .sorted()
                        .toList();
        List<String> paragraphs = new ArrayList<>();
        var text = Objects.requireNonNullElse(operation.getDescription(), "");
        paragraphs.add(WRAPPED_LINE.matcher(text.strip()).replaceAll(" "));
        if (declared.contains(AccessRules.ANYONE)) {
            operation.setSecurity(securityOfPublic(methods));
            paragraphs.add("**Roles:** none; no authentication is required.");
        } else {
            var roles = admitted(declared);
            operation.addExtension("x-roles", roles);
            paragraphs.add(roles.stream().collect(joining("`, `", "**Roles:** `", "`.")));
        }
        if (!problems.isEmpty()) {
            operation.addExtension("x-problem-codes", problems);
            paragraphs.add("**Problem codes:** " + toMarkdown(problems) + ".");
        }
        operation.setDescription(String.join("\n\n", paragraphs));
        addExamples(operation, methods.getFirst().getBeanType().getClassLoader());
    }

    /// A generated client sends its token only to an operation that names the scheme. The empty
    /// requirement is OpenAPI's way to make that token optional.
    private static List<SecurityRequirement> securityOfPublic(List<HandlerMethod> methods) {
        boolean readsCaller =
                methods.stream()
                        .flatMap(it -> Stream.of(it.getMethodParameters()))
                        .anyMatch(it -> it.getParameterType().equals(Caller.class));
        return readsCaller
                ? List.of(new SecurityRequirement(), new SecurityRequirement().addList("token"))
                : List.of();
    }

    /// Returns the roles of which a token needs one. `ADMIN` includes all other roles of staff.
    private static List<String> admitted(Set<String> declared) {
        var roles = EnumSet.allOf(Role.class);
        if (!declared.contains(AccessRules.ANY_TOKEN)) {
            roles.removeIf(role -> !declared.contains(role.name()));
        }
        if (roles.stream().anyMatch(role -> role != Role.CUSTOMER)) {
            roles.add(Role.ADMIN);
        }
        return roles.stream().map(Role::name).toList();
    }

    /// Returns Markdown that names each status once, followed by its codes.
    static String toMarkdown(Collection<String> problems) {
        Map<String, String> codesByStatus =
                problems.stream()
                        .map(problem -> problem.split(" ", 2))
                        .collect(
                                groupingBy(
                                        it -> it[0],
                                        TreeMap::new,
                                        mapping(it -> it[1], joining("`, `", "`", "`"))));
        return codesByStatus.entrySet().stream()
                .map(it -> it.getKey() + " " + it.getValue())
                .collect(joining("; "));
    }

    /// The file of an operation has an example under `request`, and one under each status.
    private static void addExamples(Operation operation, ClassLoader service) {
        var file =
                new ClassPathResource(
                        "openapi-examples/" + operation.getOperationId() + ".json", service);
        if (!file.exists()) {
            return;
        }
        try {
            for (var example :
                    Json31.mapper().readTree(file.getContentAsByteArray()).properties()) {
                var content =
                        example.getKey().equals("request")
                                ? operation.getRequestBody().getContent()
                                : Objects.requireNonNull(
                                                operation.getResponses().get(example.getKey()))
                                        .getContent();
                Objects.requireNonNull(content.get(APPLICATION_JSON_VALUE))
                        .setExample(example.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
