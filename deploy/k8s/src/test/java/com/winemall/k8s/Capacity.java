package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;

/// The CPU that the chart's pods request, with the least number of instances.
final class Capacity {

    private Capacity() {}

    /// The Jobs and the additional pod of each Deployment must all fit at once: that pod holds its
    /// requests while it waits for a Job.
    static long millicoresInUpgrade(Manifests manifests) {
        return manifests.all().stream()
                .mapToLong(it -> podsInUpgrade(it) * millicoresOfPod(it))
                .sum();
    }

    private static int podsInUpgrade(Resource resource) {
        var spec = resource.at("/spec");
        return switch (resource.kind()) {
            case "Deployment" ->
                    spec.required("replicas").asInt()
                            + spec.requiredAt("/strategy/rollingUpdate/maxSurge").intValue();
            case "StatefulSet" -> spec.required("replicas").asInt();
            case "Job" -> 1;
            default -> 0;
        };
    }

    private static long millicoresOfPod(Resource resource) {
        return resource.at("/spec/template/spec/containers").findValues("resources").stream()
                .mapToLong(Capacity::millicores)
                .sum();
    }

    private static long millicores(JsonNode resources) {
        var cpu = resources.at("/requests/cpu").asText("0");
        return cpu.endsWith("m")
                ? Long.parseLong(cpu.replace("m", ""))
                : 1000 * Long.parseLong(cpu);
    }
}
