package com.winemall.pages;

import com.microsoft.playwright.Request;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;

import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.web.reactive.function.server.EntityResponse;
import org.springframework.web.reactive.function.server.HandlerFilterFunction;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

import reactor.core.publisher.Mono;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/// Compares the requests of the pages, and the answers of the [FakeShop], with `docs/openapi.yaml`.
/// The real services' answers need no check here, because that document is generated from them.
final class OpenApiCheck implements HandlerFilterFunction<ServerResponse, ServerResponse> {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String LOCATION = "urn:winemall:openapi";
    private static final JsonNode DOCUMENT = read();
    private static final List<PathPattern> PATHS =
            DOCUMENT.get("paths").propertyNames().stream()
                    .map(PathPatternParser.defaultInstance::parse)
                    .toList();
    private static final SchemaRegistry SCHEMAS =
            SchemaRegistry.withDialect(
                    Dialects.getOpenApi31(),
                    registry -> registry.schemas(Map.of(LOCATION, DOCUMENT.toString())));

    private final Set<String> violations = new CopyOnWriteArraySet<>();

    /// Services ignore unknown fields. In a test they are mistakes.
    private static JsonNode read() {
        var document = YAMLMapper.shared().readTree(Path.of("../../docs/openapi.yaml"));
        document.at("/components/schemas")
                .forEachEntry((name, schema) -> {
                    if (schema.has("properties")
                            && !schema.has("additionalProperties")
                            && !name.equals("Problem")) {
                        ((ObjectNode) schema).put("additionalProperties", false);
                    }
                });
        return document;
    }

    /// Those since the last call.
    List<String> takeViolations() {
        var taken = List.copyOf(violations);
        taken.forEach(violations::remove);
        return taken;
    }

    /// The `operationId` of a request.
    static String nameOf(ServerRequest request) {
        return DOCUMENT.at(operationOf(request).orElseThrow()).get("operationId").asString();
    }

    /// The first status that the document has for a request.
    static int statusOf(ServerRequest request) {
        var answers = DOCUMENT.at(operationOf(request).orElseThrow()).get("responses");
        return Integer.parseInt(answers.propertyNames().iterator().next());
    }

    /// Checks a request that a browser has sent. Only calls of the shop's API count.
    void check(Request request) {
        var url = UriComponentsBuilder.fromUriString(request.url()).build();
        var path = Objects.requireNonNullElse(url.getPath(), "");
        if (!"localhost".equals(url.getHost()) || !path.startsWith("/api/")) {
            return;
        }
        var call = request.method() + " " + path;
        var operation = operationOf(request.method(), path).orElse(null);
        if (operation == null) {
            report(call, "no such operation");
            return;
        }
        checkQuery(call, url.getQueryParams().keySet(), operation);
        var type = MediaType.APPLICATION_JSON;
        if (type.toString().equals(request.headers().get("content-type"))
                && request.postData() != null) {
            validate(call, operation + "/requestBody", type, JSON.readTree(request.postData()));
        }
    }

    @Override
    public Mono<ServerResponse> filter(
            ServerRequest request, HandlerFunction<ServerResponse> next) {
        var operation = operationOf(request).orElse(null);
        if (operation == null) {
            report(callOf(request), "no such operation");
            return next.handle(request);
        }
        checkQuery(callOf(request), request.queryParams().keySet(), operation);
        return checkBody(request, operation)
                .flatMap(next::handle)
                .doOnNext(response -> checkResponse(request, operation, response));
    }

    private void checkQuery(String call, Set<String> parameters, String operation) {
        var known = DOCUMENT.at(operation).path("parameters").findValuesAsString("name");
        parameters.stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> report(call, "no parameter " + name));
    }

    /// @return the request with a body that can be read again
    private Mono<ServerRequest> checkBody(ServerRequest request, String operation) {
        if (request.headers()
                .contentType()
                .filter(MediaType.APPLICATION_JSON::includes)
                .isEmpty()) {
            return Mono.just(request);
        }
        return request.bodyToMono(String.class)
                .doOnNext(body ->
                        validate(
                                callOf(request),
                                operation + "/requestBody",
                                MediaType.APPLICATION_JSON,
                                JSON.readTree(body)))
                .defaultIfEmpty("")
                .map(body -> ServerRequest.from(request).body(body).build());
    }

    private void checkResponse(ServerRequest request, String operation, ServerResponse response) {
        var status = response.statusCode();
        var answer =
                status.isError()
                        ? "/components/responses/Problem"
                        : operation + "/responses/" + status.value();
        if (DOCUMENT.at(answer).isMissingNode()) {
            report(callOf(request), "no status " + status.value());
        } else if (response instanceof EntityResponse<?> body
                && !(body.entity() instanceof byte[])) {
            var type =
                    Objects.requireNonNullElse(
                            response.headers().getContentType(), MediaType.APPLICATION_JSON);
            validate(
                    callOf(request),
                    answer,
                    type,
                    body.entity() instanceof String json
                            ? JSON.readTree(json)
                            : JSON.valueToTree(body.entity()));
        }
    }

    /// @param message a JSON pointer to a request body or a response
    private void validate(String call, String message, MediaType type, JsonNode body) {
        var schema = message + "/content/" + escape(type.toString()) + "/schema";
        if (DOCUMENT.at(schema).isMissingNode()) {
            if (!body.equals(JSON.createObjectNode())) {
                report(call, "no body at " + schema);
            }
            return;
        }
        SCHEMAS.getSchema(SchemaLocation.of(LOCATION + "#" + schema))
                .validate(body)
                .forEach(error -> report(call, error.toString()));
    }

    private void report(String call, String violation) {
        violations.add(call + ": " + violation);
    }

    private static String callOf(ServerRequest request) {
        return request.method() + " " + request.path();
    }

    private static Optional<String> operationOf(ServerRequest request) {
        return operationOf(request.method().name(), request.path());
    }

    /// @return a JSON pointer into the document
    private static Optional<String> operationOf(String httpMethod, String requestPath) {
        var method = httpMethod.toLowerCase(Locale.ROOT);
        var parsed = PathContainer.parsePath(requestPath);
        return PATHS.stream()
                .filter(path -> path.matches(parsed))
                .filter(path -> DOCUMENT.get("paths").get(path.getPatternString()).has(method))
                .min(Comparator.naturalOrder())
                .map(path -> "/paths/" + escape(path.getPatternString()) + "/" + method);
    }

    private static String escape(String name) {
        return name.replace("/", "~1");
    }
}
