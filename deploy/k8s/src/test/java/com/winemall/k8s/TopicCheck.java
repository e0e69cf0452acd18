package com.winemall.k8s;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;

/// The KafkaTopic resources are the topics of the code, replicated so that a lost broker loses
/// none.
final class TopicCheck implements Check {

    private final Shop shop;

    TopicCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        if (manifests.all("Kafka").findAny().isEmpty()) {
            return List.of();
        }
        List<String> violations = new ArrayList<>();
        var existing = manifests.all("KafkaTopic").map(Resource::name).collect(toSet());
        var expected = shop.topics();
        expected.stream()
                .filter(topic -> !existing.contains(topic))
                .forEach(topic -> violations.add("KafkaTopic/%s is missing".formatted(topic)));
        existing.stream()
                .filter(topic -> !expected.contains(topic))
                .forEach(topic -> violations.add("KafkaTopic/%s is unused".formatted(topic)));
        manifests
                .all("KafkaTopic")
                .filter(topic ->
                        topic.at("/spec/replicas").asInt() != 3
                                || topic.at("/spec/config/min.insync.replicas").asInt() != 2)
                .forEach(topic ->
                        violations.add(topic + " may be lost with a broker, or be read only"));
        return violations;
    }
}
