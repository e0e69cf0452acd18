package com.winemall.k8s;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// All resources of an installation.
final class Manifests {

    private static final YAMLMapper YAML =
            YAMLMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "Job", "Pod");

    private final List<Resource> resources;

    private Manifests(List<Resource> resources) {
        this.resources = resources;
    }

    static Manifests parse(String yaml) {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
            List<Resource> resources = new ArrayList<>();
            documents.forEachRemaining(document -> {
                if (document instanceof ObjectNode tree) {
                    resources.add(new Resource(tree));
                }
            });
            return new Manifests(resources);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Resource> all() {
        return resources;
    }

    Stream<Resource> all(String kind) {
        return resources.stream().filter(resource -> resource.kind().equals(kind));
    }

    Optional<Resource> find(String kind, String name) {
        return all(kind).filter(resource -> resource.name().equals(name)).findFirst();
    }

    Resource the(String kind, String name) {
        return find(kind, name)
                .orElseThrow(() -> new IllegalArgumentException("no " + kind + "/" + name));
    }

    void remove(Resource resource) {
        resources.remove(resource);
    }

    Stream<Workload> workloads() {
        return resources.stream()
                .filter(resource -> WORKLOADS.contains(resource.kind()))
                .map(resource -> {
                    var pod = resource.at(resource.kind().equals("Pod") ? "" : "/spec/template");
                    return new Workload(
                            resource,
                            Resource.texts(pod.at("/metadata/labels")),
                            pod.path("spec"),
                            false);
                });
    }

    List<Workload> services() {
        return workloads().filter(Workload::isService).toList();
    }

    Workload service(String name) {
        return services().stream().filter(it -> it.module().equals(name)).findAny().orElseThrow();
    }

    /// Returns the policies that restrict a workload.
    ///
    /// @param type the policy type, `Ingress` or `Egress`
    Stream<Resource> policies(Workload workload, String type) {
        return all("NetworkPolicy")
                .filter(policy ->
                        policy.elements("/spec/policyTypes")
                                .anyMatch(it -> it.asText().equals(type)))
                .filter(policy -> Labels.select(policy.at("/spec/podSelector"), workload.labels()));
    }

    Stream<JsonNode> rules(Workload workload, String type) {
        return policies(workload, type)
                .flatMap(policy -> policy.elements("/spec/" + type.toLowerCase(Locale.ROOT)));
    }

    /// Includes workloads that operators create, with the labels they set.
    Stream<Workload> allWorkloads() {
        var kafkas =
                all("Kafka")
                        .map(kafka ->
                                operated(
                                        kafka,
                                        Map.of(
                                                "strimzi.io/cluster",
                                                kafka.name(),
                                                "strimzi.io/name",
                                                kafka.name() + "-kafka",
                                                "strimzi.io/broker-role",
                                                "true")));
        var databases =
                all("Cluster")
                        .map(cluster ->
                                operated(
                                        cluster,
                                        Map.of(
                                                "cnpg.io/cluster",
                                                cluster.name(),
                                                "cnpg.io/podRole",
                                                "instance")));
        return Stream.of(workloads(), kafkas, databases).flatMap(it -> it);
    }

    /// The workloads behind a Service.
    Stream<Workload> behind(String service) {
        var own = find("Service", service);
        if (own.isPresent()) {
            return workloads()
                    .filter(workload ->
                            Labels.match(own.get().at("/spec/selector"), workload.labels()));
        }
        return allWorkloads()
                .filter(Workload::operated)
                .filter(workload ->
                        service.equals(workload.name() + "-rw")
                                || service.equals(workload.name() + "-kafka-bootstrap"));
    }

    private static Workload operated(Resource resource, Map<String, String> labels) {
        return new Workload(resource, labels, MissingNode.getInstance(), true);
    }
}
