package com.winemall.wholeshop.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The alerts and dashboards of `deploy/monitoring`.
///
/// @param alerts the alerts, in file order
/// @param panels the panels of all dashboards
/// @param runbook sections of the runbook by their anchor
public record MonitoringConfig(
        List<Alert> alerts, List<Panel> panels, Map<String, String> runbook) {

    /// Metrics that Prometheus itself adds to each target.
    private static final Set<String> OF_PROMETHEUS = Set.of("up");

    /// Metrics that need the backup container of Docker Compose, which a local mall lacks.
    private static final Set<String> OF_BACKUPS =
            Set.of(
                    "winemall_backup_stale",
                    "winemall_backup_off_site_missing",
                    "winemall_disk_used_ratio");

    private static final Set<String> SEVERITIES = Set.of("page", "warning", "ticket");
    private static final String RUNBOOK = "https://docs.example.com/runbook#";

    /// @param severity the severity: `page`, `warning` or `ticket`
    public record Alert(String name, String expression, String severity, String runbookUrl) {}

    /// @param where dashboard and title
    public record Panel(String where, String expression) {}

    public static MonitoringConfig in(Path project) {
        var monitoring = project.resolve("deploy/monitoring");
        try {
            return new MonitoringConfig(
                    alerts(monitoring.resolve("alerts.yaml")),
                    panels(monitoring.resolve("dashboards")),
                    sections(Files.readString(project.resolve("docs/operations/runbook.md"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Metrics that no service reports, with the alerts and panels that use them.
    ///
    /// @param scrapes the output of all services' `/actuator/prometheus`
    public List<String> unknown(String scrapes) {
        var reported =
                scrapes.lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.split("[{ ]", 2)[0])
                        .collect(Collectors.toSet());
        reported.addAll(OF_PROMETHEUS);
        reported.addAll(OF_BACKUPS);
        List<String> unknown = new ArrayList<>();
        expressions()
                .forEach((where, metrics) ->
                        metrics.stream()
                                .filter(metric -> !reported.contains(metric))
                                .map(metric -> where + ": " + metric)
                                .forEach(unknown::add));
        return unknown;
    }

    /// Alerts without a section in the runbook or without a valid severity.
    public List<String> invalidAlerts() {
        List<String> violations = new ArrayList<>();
        for (var alert : alerts) {
            if (!SEVERITIES.contains(alert.severity())) {
                violations.add(alert.name() + ": severity " + alert.severity());
            }
            var section =
                    alert.runbookUrl().startsWith(RUNBOOK)
                            ? runbook.get(alert.runbookUrl().substring(RUNBOOK.length()))
                            : null;
            if (section == null) {
                violations.add(alert.name() + ": there is no " + alert.runbookUrl());
            } else if (!section.contains("`" + alert.name() + "`")) {
                violations.add(alert.name() + ": " + alert.runbookUrl() + " does not name it");
            }
        }
        return violations;
    }

    /// The metrics that each alert and panel reads.
    private Map<String, Set<String>> expressions() {
        return Stream.concat(
                        alerts.stream()
                                .map(alert ->
                                        new Panel("alert " + alert.name(), alert.expression())),
                        panels.stream())
                .collect(
                        Collectors.toMap(
                                Panel::where,
                                panel -> Expression.metrics(panel.expression()),
                                (some, more) -> {
                                    var all = new TreeSet<>(some);
                                    all.addAll(more);
                                    return all;
                                }));
    }

    @SuppressWarnings("unchecked") // YAML has no types.
    private static List<Alert> alerts(Path file) throws IOException {
        try (var text = Files.newBufferedReader(file)) {
            Map<String, List<Map<String, Object>>> all = new Yaml().load(text);
            return all.get("groups").stream()
                    .flatMap(group -> ((List<Map<String, Object>>) group.get("rules")).stream())
                    .map(MonitoringConfig::alert)
                    .toList();
        }
    }

    private static Alert alert(Map<String, Object> rule) {
        return new Alert(
                text(rule, "alert"),
                text(rule, "expr"),
                text((Map<?, ?>) rule.get("labels"), "severity"),
                text((Map<?, ?>) rule.get("annotations"), "runbook_url"));
    }

    private static String text(Map<?, ?> map, String key) {
        return String.valueOf(map.get(key));
    }

    private static List<Panel> panels(Path dashboards) throws IOException {
        List<Panel> panels = new ArrayList<>();
        var json = JsonMapper.builder().build();
        try (var files = Files.newDirectoryStream(dashboards, "*.json")) {
            for (var file : files) {
                var dashboard = json.readTree(file.toFile());
                dashboard
                        .get("panels")
                        .valueStream()
                        .forEach(panel ->
                                panel.get("targets")
                                        .valueStream()
                                        .map(target -> panel(dashboard, panel, target))
                                        .forEach(panels::add));
            }
        }
        return panels;
    }

    private static Panel panel(JsonNode dashboard, JsonNode panel, JsonNode target) {
        return new Panel(
                dashboard.get("title").asString() + ", " + panel.get("title").asString(),
                target.get("expr").asString());
    }

    /// Sections by the anchors that GitHub gives to headings.
    private static Map<String, String> sections(String runbook) {
        return Stream.of(runbook.split("(?m)^## "))
                .skip(1)
                .collect(
                        Collectors.toMap(
                                section ->
                                        section.lines()
                                                .findFirst()
                                                .orElseThrow()
                                                .toLowerCase(java.util.Locale.ROOT)
                                                .replaceAll("[^\\w\\- ]", "")
                                                .replace(' ', '-'),
                                section -> section));
    }
}
