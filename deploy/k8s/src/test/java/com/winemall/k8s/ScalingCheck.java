package com.winemall.k8s;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A service that KEDA scales has no fixed number of replicas, and no more instances than
/// partitions. Its metrics exist, and KEDA finds Prometheus from its own namespace.
final class ScalingCheck implements Check {

    private static final Pattern METRIC = Pattern.compile("\\w+(?=\\{)");

    private final Shop shop;
    private final String alerts = Shop.read(Project.ROOT.resolve("deploy/monitoring/alerts.yaml"));

    ScalingCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        for (var scaled : manifests.all("ScaledObject").toList()) {
            instances(manifests, scaled, violations);
            scaled.tree().findValuesAsText("serverAddress").stream()
                    .filter(address -> !address.contains(".svc:"))
                    .forEach(address ->
                            violations.add(
                                    "%s calls %s, which is not found from another namespace"
                                            .formatted(scaled, address)));
            scaled.tree().findValuesAsText("query").stream()
                    .flatMap(query -> METRIC.matcher(query).results().map(MatchResult::group))
                    .filter(metric -> !exists(metric))
                    .forEach(metric ->
                            violations.add(
                                    "%s queries %s, which is no metric".formatted(scaled, metric)));
        }
        return violations;
    }

    private void instances(Manifests manifests, Resource scaled, List<String> violations) {
        var name = scaled.at("/spec/scaleTargetRef/name").asText();
        var target = manifests.find("Deployment", name);
        if (target.isEmpty()) {
            violations.add("%s scales %s, which is not there".formatted(scaled, name));
            return;
        }
        if (!target.get().at("/spec/replicas").isMissingNode()) {
            violations.add(target.get() + " sets replicas, and so does its scaler");
        }
        var partitions =
                shop.service(name).kafka().subscriptions().stream()
                        .flatMap(it -> manifests.find("KafkaTopic", it.topic()).stream())
                        .mapToInt(topic -> topic.at("/spec/partitions").asInt())
                        .max();
        if (scaled.at("/spec/maxReplicaCount").asInt() > partitions.orElse(Integer.MAX_VALUE)) {
            violations.add(scaled + ": more instances than its topics have partitions");
        }
    }

    /// A library's metric counts if an alert uses it, because the alerts are tested against a
    /// running mall.
    private boolean exists(String metric) {
        return shop.services().stream().anyMatch(it -> it.meters().contains(metric))
                || Pattern.compile("\\b" + metric + "\\b").matcher(alerts).find();
    }
}
