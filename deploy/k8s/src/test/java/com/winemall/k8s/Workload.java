package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// A resource with pods, or one from which an operator creates pods.
///
/// @param resource the resource itself
/// @param labels the pod labels
/// @param pod the pods' specification; empty if an operator creates them
/// @param operated whether an operator creates the pods
record Workload(Resource resource, Map<String, String> labels, JsonNode pod, boolean operated) {

    String name() {
        return resource.name();
    }

    Stream<JsonNode> containers() {
        return pod.path("containers").valueStream();
    }

    /// Each of the chart's pods has one container.
    JsonNode container() {
        return containers().findFirst().orElseThrow();
    }

    /// Returns the container's variables. A value from a Secret is written as `<secret/key>`.
    Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>();
        for (var variable : container().path("env")) {
            var secret = variable.at("/valueFrom/secretKeyRef");
            var reference =
                    "<%s/%s>".formatted(secret.path("name").asText(), secret.path("key").asText());
            variables.put(variable.path("name").asText(), variable.path("value").asText(reference));
        }
        return variables;
    }

    /// Returns the variables as Spring Boot sees them.
    Environment environment() {
        var environment = new AbstractEnvironment() {};
        environment
                .getPropertySources()
                .addFirst(
                        new SystemEnvironmentPropertySource(
                                "systemEnvironment", Map.copyOf(variables())));
        ConfigurationPropertySources.attach(environment);
        return environment;
    }

    Stream<JsonNode> ports() {
        return containers().flatMap(container -> container.path("ports").valueStream());
    }

    /// The number of a container's port, by name or number.
    OptionalInt port(JsonNode nameOrNumber) {
        return ports().filter(port ->
                        nameOrNumber.isTextual()
                                ? nameOrNumber.asText().equals(port.path("name").asText())
                                : nameOrNumber.asInt() == port.path("containerPort").asInt())
                .mapToInt(port -> port.path("containerPort").asInt())
                .findFirst();
    }

    boolean isService() {
        return "service".equals(labels.get("app.kubernetes.io/component"));
    }

    boolean isMigration() {
        return "migration".equals(labels.get("app.kubernetes.io/component"));
    }

    /// The module that the image contains.
    String module() {
        return labels.getOrDefault("app.kubernetes.io/name", name());
    }

    @Override
    public String toString() {
        return resource.toString();
    }
}
