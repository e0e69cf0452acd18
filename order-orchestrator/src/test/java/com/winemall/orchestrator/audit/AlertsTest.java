package com.winemall.orchestrator.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.orchestrator.audit.AuditResultRepository.Findings;
import com.winemall.orchestrator.audit.rules.OrderRule;
import com.winemall.test.TestClock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/// The alerts of the audit use metrics that exist.
class AlertsTest {

    private static final Path ALERTS = Path.of("../deploy/monitoring/alerts.yaml");
    private static final Path RUNBOOK = Path.of("../docs/operations/runbook.md");
    private static final Pattern METRIC = Pattern.compile("winemall_\\w+");
    private static final Instant NOW = Instant.parse("2026-03-05T05:05:37Z");

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /// A field, because gauges refer to their source only weakly.
    private final AuditMetrics metrics = new AuditMetrics(registry, new TestClock(NOW));

    @Test
    void every_invariant_has_its_own_time_series() throws IOException {
        var checks = OrderRule.ALL.stream().map(rule -> Check.of(rule.id(), List.of())).toList();

        metrics.publish(new Findings(NOW, checks, null));

        assertThat(expression("AuditInvariantBroken"))
                .isEqualTo(
                        "min by (namespace, rule) (winemall_audit_holds{namespace=~\".*\"}) == 0");
        for (var rule : OrderRule.ALL) {
            assertThat(registry.scrape())
                    .contains("winemall_audit_holds{rule=\"" + rule.id() + "\"} 1.0");
        }
    }

    @Test
    void every_alert_has_its_metric_and_its_section_of_the_runbook() throws IOException {
        metrics.publish(
                new Findings(
                        NOW, List.of(Check.of(AuditRule.HELD_MATCHES_HOLDS, List.of())), null));
        var headings =
                Files.readString(RUNBOOK)
                        .lines()
                        .filter(line -> line.startsWith("## "))
                        .map(line -> line.substring(3).toLowerCase(Locale.ROOT).replace(' ', '-'))
                        .toList();

        for (var rule : rules()) {
            var queriedMetrics =
                    METRIC.matcher((String) rule.get("expr"))
                            .results()
                            .map(MatchResult::group)
                            .collect(Collectors.toSet());
            assertThat(queriedMetrics)
                    .isNotEmpty()
                    .allMatch(name -> registry.scrape().contains(name));
            var runbook = (String) ((Map<?, ?>) rule.get("annotations")).get("runbook_url");
            assertThat(headings).contains(runbook.substring(runbook.indexOf('#') + 1));
        }
    }

    private static String expression(String alert) throws IOException {
        return rules().stream()
                .filter(rule -> alert.equals(rule.get("alert")))
                .map(rule -> (String) rule.get("expr"))
                .findFirst()
                .orElseThrow();
    }

    private static List<Map<String, Object>> rules() throws IOException {
        try (var file = Files.newBufferedReader(ALERTS)) {
            Map<String, List<Map<String, Object>>> alerts = new Yaml().load(file);
            return alerts.get("groups").stream()
                    .filter(group -> group.get("name").equals("audit"))
                    .map(group -> rulesOf(group))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @SuppressWarnings("unchecked") // YAML has no types.
    private static List<Map<String, Object>> rulesOf(Map<String, Object> group) {
        return (List<Map<String, Object>>) group.get("rules");
    }
}
