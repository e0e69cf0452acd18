package com.winemall.k8s;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The alerts name each missing service by the job that its monitor gives it, and have a section in
/// the runbook.
final class AlertCheck implements Check {

    private final Shop shop;
    private final List<String> runbook =
            List.of(Shop.read(Project.ROOT.resolve("docs/operations/runbook.md")).split("\n## "));

    AlertCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        for (var rule : manifests.all("PrometheusRule").toList()) {
            if (rule.name().equals("winemall")) {
                shops(manifests, rule, violations);
            } else {
                others(rule, violations);
            }
        }
        return violations;
    }

    private void shops(Manifests manifests, Resource rule, List<String> violations) {
        var expressions = String.join("\n", rule.tree().findValuesAsText("expr"));
        for (var service : shop.services()) {
            var job = manifests.the("PodMonitor", service.name()).tree().findPath("replacement");
            if (!expressions.contains("\"job\", " + job)) {
                violations.add(rule + " has no absence alert for " + service.name());
            }
        }
    }

    private void others(Resource rule, List<String> violations) {
        for (var group : rule.at("/spec/groups")) {
            for (var alert : group.path("rules")) {
                var name = alert.path("alert").asText();
                if (!isExplained(name, alert.at("/annotations/runbook_url").asText())) {
                    violations.add(rule + ": the runbook does not explain " + name);
                }
            }
        }
    }

    private boolean isExplained(String alert, String link) {
        return runbook.stream()
                .filter(section -> link.matches("https://\\S+/runbook\\.md#" + anchor(section)))
                .anyMatch(section -> section.contains("`" + alert + "`"));
    }

    /// GitHub's anchor of a heading.
    private static String anchor(String section) {
        var heading = section.lines().findFirst().orElseThrow().toLowerCase(Locale.ROOT);
        return heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-');
    }
}
