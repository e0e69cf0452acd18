package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Every referenced ConfigMap, Secret and key exists, as a resource or because an operator creates
/// it. Every file that a variable names is mounted.
final class ReferenceCheck implements Check {

    private static final Pattern FILE = Pattern.compile("(?:file:|sslrootcert=)([^&]+)");

    @Override
    public List<String> violations(Manifests manifests) {
        var secrets = secrets(manifests);
        var settings = new HashMap<String, Set<String>>();
        manifests
                .all("ConfigMap")
                .forEach(map -> settings.put(map.name(), Resource.texts(map.at("/data")).keySet()));
        List<String> violations = new ArrayList<>();
        for (var resource : manifests.all()) {
            Resource.walk(
                    "",
                    resource.tree(),
                    (path, node) -> {
                        if (isUseOfSecret(resource, path)) {
                            check(resource, "Secret", node, secrets, violations);
                        }
                        if (path.endsWith("/configMap")) {
                            check(resource, "ConfigMap", node, settings, violations);
                        }
                    });
        }
        manifests.workloads().forEach(workload -> files(workload, violations));
        return violations;
    }

    private static void files(Workload workload, List<String> violations) {
        Set<String> mounted = new HashSet<>();
        for (var mount : workload.container().path("volumeMounts")) {
            for (var volume : workload.pod().path("volumes")) {
                if (volume.path("name").equals(mount.path("name"))) {
                    volume.findValuesAsText("path")
                            .forEach(file ->
                                    mounted.add(mount.path("mountPath").asText() + "/" + file));
                }
            }
        }
        workload.variables().values().stream()
                .flatMap(value -> FILE.matcher(value).results())
                .map(it -> it.group(1))
                .filter(file -> !mounted.contains(file))
                .forEach(file ->
                        violations.add(
                                "%s reads %s, which is not mounted".formatted(workload, file)));
    }

    private static boolean isUseOfSecret(Resource resource, String path) {
        return path.endsWith("/secretKeyRef")
                || path.matches(".*/volumes/\\d+/secret")
                || path.endsWith("/passwordSecret")
                || (resource.kind().equals("ObjectStore") && path.matches(".*/s3Credentials/\\w+"));
    }

    private static void check(
            Resource resource,
            String kind,
            JsonNode use,
            Map<String, Set<String>> existing,
            List<String> violations) {
        var name = use.path(use.has("secretName") ? "secretName" : "name").asText();
        var keys = existing.get(name);
        if (keys == null) {
            violations.add("%s reads %s/%s, which does not exist".formatted(resource, kind, name));
            return;
        }
        var expected = new HashSet<String>();
        if (use.path("key").isTextual() && !use.path("optional").asBoolean()) {
            expected.add(use.path("key").asText());
        }
        use.path("items").forEach(item -> expected.add(item.path("key").asText()));
        expected.stream()
                .filter(key -> !keys.contains(key))
                .forEach(key ->
                        violations.add(
                                "%s reads %s of %s/%s, which has no such key"
                                        .formatted(resource, key, kind, name)));
    }

    private static Map<String, Set<String>> secrets(Manifests manifests) {
        var secrets = new HashMap<String, Set<String>>();
        for (var secret : manifests.all("Secret").toList()) {
            var values = secret.at(secret.tree().has("data") ? "/data" : "/stringData");
            secrets.put(secret.name(), Resource.texts(values).keySet());
        }
        manifests
                .all("Cluster")
                .forEach(
                        cluster -> secrets.put(cluster.name() + "-ca", Set.of("ca.crt", "ca.key")));
        manifests
                .all("Kafka")
                .forEach(kafka -> {
                    secrets.put(
                            kafka.name() + "-cluster-ca-cert",
                            Set.of("ca.crt", "ca.p12", "ca.password"));
                    var prefix =
                            kafka.at("/spec/entityOperator/userOperator/secretPrefix").asText();
                    manifests
                            .all("KafkaUser")
                            .forEach(user ->
                                    secrets.put(
                                            prefix + user.name(),
                                            Set.of(
                                                    "ca.crt",
                                                    "user.crt",
                                                    "user.key",
                                                    "user.p12",
                                                    "user.password")));
                });
        return secrets;
    }
}
