package com.winemall.browser;

import com.microsoft.playwright.Request;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Compares the frontend's requests with `docs/reference/openapi.yaml`. The services' responses
/// need no check here, because that document is generated from them.
final class OpenApiCheck {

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
        var document = YAMLMapper.shared().readTree(Path.of("../../docs/reference/openapi.yaml"));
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

    /// Checks a request that a browser has sent. Only requests to the shop's API count.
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
            validate(call, operation, type, JSON.readTree(request.postData()));
        }
    }

    private void checkQuery(String call, Set<String> parameters, String operation) {
        var declared = DOCUMENT.at(operation).path("parameters").findValuesAsString("name");
        parameters.stream()
                .filter(name -> !declared.contains(name))
                .forEach(name -> report(call, "no parameter " + name));
    }

    private void validate(String call, String operation, MediaType type, JsonNode body) {
        var schema = operation + "/requestBody/content/" + escape(type.toString()) + "/schema";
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
