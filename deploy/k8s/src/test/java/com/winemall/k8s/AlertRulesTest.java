package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Evaluates the alert rules of the shop and of the platform with `promtool test rules`.
class AlertRulesTest {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path CASES = Project.K8S.resolve("src/test/resources/alert-cases.yaml");
    private static final String SHOP_RULES = "../monitoring/alerts.yaml";
    private static final String RUNBOOK = "https://wiki.example.org/runbook";
    private static final List<String> SHOPS = List.of("production", "staging");

    @Test
    void every_rule_has_a_case_in_which_it_fires_and_one_in_which_it_does_not() throws IOException {
        var byFiring =
                YAML.readTree(CASES.toFile()).findParents("alertname").stream()
                        .collect(
                                Collectors.partitioningBy(
                                        it -> !it.path("exp_alerts").isEmpty(),
                                        Collectors.mapping(
                                                it -> it.path("alertname").asText(),
                                                Collectors.toSet())));

        var alerts = rules().stream().map(it -> it.path("alert").asText()).toList();

        assertThat(byFiring.get(true))
                .as("alerts that fire in %s", CASES)
                .containsExactlyInAnyOrderElementsOf(alerts);
        assertThat(byFiring.get(false))
                .as("alerts that do not fire in %s", CASES)
                .containsExactlyInAnyOrderElementsOf(alerts);
    }

    /// Outside Kubernetes, the metrics of a single shop have no namespace.
    @Test
    void the_rule_file_works_without_namespaces(@TempDir Path directory) throws IOException {
        evaluate(cases(), rulesIn(SHOP_RULES), List.of(""), directory);
    }

    @Test
    void the_rule_file_alerts_for_each_shop_on_its_own(@TempDir Path directory) throws IOException {
        // Only a chart knows of a shop that has never had a metric.
        var cases = cases().stream().filter(it -> !it.path("input_series").isEmpty()).toList();

        evaluate(cases, rulesIn(SHOP_RULES), SHOPS, directory);
    }

    @Test
    void two_installed_charts_alert_once_for_each_shop(@TempDir Path directory) throws IOException {
        var rules = SHOPS.stream().flatMap(shop -> installedIn(shop).stream()).toList();

        evaluate(cases(), rules, SHOPS, directory);
    }

    @Test
    void an_installed_rule_reads_only_its_namespace_and_links_to_the_configured_runbook()
            throws IOException {
        var installed = installedIn("production");

        assertThat(installed).hasSameSizeAs(rules());
        for (var rule : installed) {
            assertThat(rule.path("expr").asText())
                    .contains("{namespace=\"production\"")
                    .doesNotContainPattern("\\{(?!namespace=\"production\")");
            assertThat(rule.at("/annotations/runbook_url").asText()).startsWith(RUNBOOK + "#");
        }
    }

    /// Runs the cases of these rules, each in all `shops` at once. A case gets only its own rule,
    /// because with all rules the cases that last for hours would be slow.
    private static void evaluate(
            List<JsonNode> cases, List<JsonNode> rules, List<String> shops, Path directory)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("promtool", "test", "rules"));
        var healthy = YAML.readTree(CASES.toFile()).path("healthy_shop");
        for (var test : cases) {
            var alert = test.findPath("alertname");
            var tested = rules.stream().filter(it -> it.path("alert").equals(alert)).toList();
            if (!tested.isEmpty()) {
                var folder = Files.createTempDirectory(directory, alert.asText());
                command.add(write(inShops(test, shops, healthy), tested, folder).toString());
            }
        }

        assertThat(Programs.output(command)).contains("SUCCESS");
    }

    /// Repeats a case's series and expected alerts for each shop. Shops with namespaces also get a
    /// healthy neighbour, which must neither hide their alerts nor raise any.
    private static JsonNode inShops(JsonNode test, List<String> shops, JsonNode healthy) {
        if (shops.equals(List.of(""))) {
            return test;
        }
        ObjectNode result = test.deepCopy();
        var series = result.putArray("input_series");
        healthy.forEach(it -> series.add(inNamespace(it, "healthy")));
        for (var shop : shops) {
            test.path("input_series").forEach(it -> series.add(inNamespace(it, shop)));
        }
        for (var moment : result.path("alert_rule_test")) {
            var ofOneShop = moment.path("exp_alerts");
            var expected = ((ObjectNode) moment).putArray("exp_alerts");
            for (var shop : shops) {
                for (var alert : ofOneShop) {
                    ObjectNode copy = alert.deepCopy();
                    ((ObjectNode) copy.path("exp_labels")).put("namespace", shop);
                    expected.add(copy);
                }
            }
        }
        return result;
    }

    private static JsonNode inNamespace(JsonNode input, String namespace) {
        var series = input.path("series").asText();
        var label = "{namespace=\"" + namespace + "\"";
        ObjectNode copy = input.deepCopy();
        return copy.put(
                "series",
                series.contains("{") ? series.replace("{", label + ",") : series + label + "}");
    }

    /// Returns the file for promtool.
    private static Path write(JsonNode test, List<JsonNode> rules, Path directory)
            throws IOException {
        // promtool compares all annotations, and the cases repeat only the one that has a template.
        rules.forEach(rule -> ((ObjectNode) rule.path("annotations")).retain("summary"));
        YAML.writeValue(
                directory.resolve("rule.yaml").toFile(),
                Map.of("groups", List.of(Map.of("name", "tested", "rules", rules))));
        var file = directory.resolve("case.yaml");
        YAML.writeValue(
                file.toFile(), Map.of("rule_files", List.of("rule.yaml"), "tests", List.of(test)));
        return file;
    }

    private static List<JsonNode> cases() throws IOException {
        List<JsonNode> cases = new ArrayList<>();
        YAML.readTree(CASES.toFile()).path("tests").forEach(cases::add);
        return cases;
    }

    /// Returns the rules of both sources.
    private static List<JsonNode> rules() throws IOException {
        List<JsonNode> rules = new ArrayList<>(rulesIn(SHOP_RULES));
        rules.addAll(rulesIn("chart/files/platform-alerts.yaml"));
        return rules;
    }

    private static List<JsonNode> rulesIn(String file) throws IOException {
        return YAML.readTree(Project.K8S.resolve(file).toFile()).findParents("alert");
    }

    private static List<JsonNode> installedIn(String namespace) {
        var manifests =
                Programs.output(
                        List.of(
                                "helm",
                                "template",
                                "chart",
                                "--namespace=" + namespace,
                                "--values=examples/values-operators.yaml",
                                "--set=prometheus.runbookUrl=" + RUNBOOK));
        return Manifests.parse(manifests)
                .all("PrometheusRule")
                .flatMap(rule -> rule.tree().findParents("alert").stream())
                .toList();
    }
}
