package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Every referenced port exists, and a service's port is the one in its settings.
final class PortCheck implements Check {

    private static final List<String> PROBES =
            List.of("startupProbe", "livenessProbe", "readinessProbe");
    private static final Map<String, String> PROBE_PATHS =
            Map.of(
                    "livenessProbe", "/actuator/health/liveness",
                    "readinessProbe", "/actuator/health/readiness");

    private final Shop shop;

    PortCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        manifests
                .workloads()
                .forEach(workload -> {
                    probes(workload, violations);
                    if (workload.isService()) {
                        servicePort(workload, violations);
                    }
                });
        manifests.all("Service").forEach(service -> services(manifests, service, violations));
        backends(manifests)
                .forEach(backend -> {
                    if (!exists(manifests, backend)) {
                        violations.add(
                                "%s leads to %s:%s, which is not there"
                                        .formatted(
                                                backend.from(), backend.service(), backend.port()));
                    }
                });
        manifests.all("PodMonitor").forEach(monitor -> monitors(manifests, monitor, violations));
        return violations;
    }

    private static void probes(Workload workload, List<String> violations) {
        workload.containers()
                .forEach(container ->
                        PROBES.forEach(probe -> {
                            var definition = container.path(probe);
                            var port =
                                    definition.has("httpGet")
                                            ? definition.at("/httpGet/port")
                                            : definition.at("/tcpSocket/port");
                            if (!port.isMissingNode() && workload.port(port).isEmpty()) {
                                violations.add(
                                        "%s: %s probes %s, where nothing listens"
                                                .formatted(workload, probe, port.asText()));
                            }
                            if (workload.isService()
                                    && PROBE_PATHS.containsKey(probe)
                                    && !definition
                                            .at("/httpGet/path")
                                            .asText()
                                            .equals(PROBE_PATHS.get(probe))) {
                                violations.add(
                                        "%s: %s does not probe %s"
                                                .formatted(
                                                        workload, probe, PROBE_PATHS.get(probe)));
                            }
                        }));
    }

    private void servicePort(Workload workload, List<String> violations) {
        int port = shop.service(workload.module()).port();
        if (workload.ports().noneMatch(it -> it.path("containerPort").asInt() == port)) {
            violations.add(
                    "%s does not listen on %d, as its settings say".formatted(workload, port));
        }
        if (workload.containers()
                .map(it -> it.at("/startupProbe/exec/command/2").asText())
                .noneMatch(script -> script.contains("is_live 127.0.0.1:" + port))) {
            violations.add("%s: startupProbe does not probe %d".formatted(workload, port));
        }
    }

    private static void services(Manifests manifests, Resource service, List<String> violations) {
        var workloads =
                manifests
                        .workloads()
                        .filter(workload ->
                                Labels.match(service.at("/spec/selector"), workload.labels()))
                        .toList();
        service.elements("/spec/ports")
                .map(port -> port.path("targetPort"))
                .forEach(port ->
                        workloads.stream()
                                .filter(workload -> workload.port(port).isEmpty())
                                .forEach(workload ->
                                        violations.add(
                                                "%s sends to port %s of %s, where nothing listens"
                                                        .formatted(
                                                                service,
                                                                port.asText(),
                                                                workload))));
    }

    private static void monitors(Manifests manifests, Resource monitor, List<String> violations) {
        manifests
                .workloads()
                .filter(workload -> Labels.select(monitor.at("/spec/selector"), workload.labels()))
                .forEach(workload ->
                        monitor.elements("/spec/podMetricsEndpoints")
                                .map(endpoint -> endpoint.path("port"))
                                .filter(port -> workload.port(port).isEmpty())
                                .forEach(port ->
                                        violations.add(
                                                "%s scrapes port %s of %s, where nothing listens"
                                                        .formatted(
                                                                monitor,
                                                                port.asText(),
                                                                workload))));
    }

    private static Stream<Backend> backends(Manifests manifests) {
        return manifests
                .all("HTTPRoute")
                .flatMap(route ->
                        route.elements("/spec/rules")
                                .flatMap(rule -> rule.path("backendRefs").valueStream())
                                .map(it ->
                                        new Backend(
                                                route, it.path("name").asText(), it.path("port"))));
    }

    private static boolean exists(Manifests manifests, Backend backend) {
        return manifests.find("Service", backend.service()).stream()
                .flatMap(service -> service.elements("/spec/ports"))
                .anyMatch(port -> port.path("port").equals(backend.port()));
    }

    private record Backend(Resource from, String service, JsonNode port) {}
}
