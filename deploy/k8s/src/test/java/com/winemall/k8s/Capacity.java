package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;

/// The resources that the chart's pods request, with the least number of instances.
final class Capacity {

    private final List<Pods> pods;

    Capacity(Manifests manifests) {
        this.pods = manifests.all().stream().flatMap(Capacity::pods).toList();
    }

    /// Without Jobs: finished pods request nothing.
    Amount requests() {
        return sum(pods.stream().map(it -> it.requests().times(it.always())));
    }

    /// The Jobs and the additional pod of each Deployment must all fit at once: that pod holds its
    /// requests while it waits for a Job.
    Amount requestsInUpgrade() {
        return sum(pods.stream().map(it -> it.requests().times(it.always() + it.inUpgrade())));
    }

    Amount limits() {
        return sum(pods.stream().map(it -> it.limits().times(it.always())));
    }

    /// The most CPU and the most memory that one pod requests.
    Amount largestPod() {
        return new Amount(
                pods.stream().mapToLong(it -> it.requests().millicores()).max().orElseThrow(),
                pods.stream().mapToLong(it -> it.requests().mebibytes()).max().orElseThrow());
    }

    private static Stream<Pods> pods(Resource resource) {
        var spec = resource.at("/spec");
        var containers = spec.at("/template/spec/containers");
        return switch (resource.kind()) {
            case "Deployment" ->
                    Stream.of(
                            Pods.of(
                                    containers,
                                    spec.required("replicas").asInt(),
                                    spec.requiredAt("/strategy/rollingUpdate/maxSurge")
                                            .intValue()));
            case "StatefulSet" ->
                    Stream.of(Pods.of(containers, spec.required("replicas").asInt(), 0));
            case "Job" -> Stream.of(Pods.of(containers, 0, 1));
            default -> Stream.empty();
        };
    }

    private static Amount sum(Stream<Amount> amounts) {
        return amounts.reduce(new Amount(0, 0), Amount::plus);
    }

    /// @param always how many pods there are
    /// @param inUpgrade how many more during an upgrade
    private record Pods(Amount requests, Amount limits, int always, int inUpgrade) {

        static Pods of(JsonNode containers, int always, int inUpgrade) {
            var resources = containers.findValues("resources");
            return new Pods(
                    sum(resources.stream().map(it -> Amount.of(it.path("requests")))),
                    sum(resources.stream().map(it -> Amount.of(it.path("limits")))),
                    always,
                    inUpgrade);
        }
    }

    record Amount(long millicores, long mebibytes) {

        /// @throws NumberFormatException for units that the manifests do not use so far
        static Amount of(JsonNode resources) {
            var cpu = resources.path("cpu").asText("0");
            var memory = resources.path("memory").asText("0");
            return new Amount(
                    cpu.endsWith("m")
                            ? Long.parseLong(cpu.replace("m", ""))
                            : 1000 * Long.parseLong(cpu),
                    memory.endsWith("Gi")
                            ? 1024 * Long.parseLong(memory.replace("Gi", ""))
                            : Long.parseLong(memory.replace("Mi", "")));
        }

        Amount plus(Amount other) {
            return new Amount(millicores + other.millicores, mebibytes + other.mebibytes);
        }

        Amount times(int count) {
            return new Amount(count * millicores, count * mebibytes);
        }

        /// Such as `1.2 CPUs, 3.4 GiB`, rounded up; without CPUs if there are none.
        @Override
        public String toString() {
            var memory = tenths(mebibytes, 1024) + " GiB";
            return millicores == 0 ? memory : tenths(millicores, 1000) + " CPUs, " + memory;
        }

        private static BigDecimal tenths(long amount, int unit) {
            return BigDecimal.valueOf(amount).divide(BigDecimal.valueOf(unit), 1, RoundingMode.UP);
        }
    }
}
