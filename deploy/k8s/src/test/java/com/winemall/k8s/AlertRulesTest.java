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

/// Evaluates the alert rules of the shop and of the examples with `promtool test rules`.
class AlertRulesTest {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path CASES = Project.K8S.resolve("src/test/resources/alert-cases.yaml");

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

    @Test
    void the_rules_fire_as_the_cases_expect(@TempDir Path directory) throws IOException {
        List<String> command = new ArrayList<>(List.of("promtool", "test", "rules"));
        var rules = rules();
        for (var test : YAML.readTree(CASES.toFile()).path("tests")) {
            var alert = test.findPath("alertname");
            var rule =
                    rules.stream()
                            .filter(it -> it.path("alert").equals(alert))
                            .findAny()
                            .orElseThrow();
            command.add(
                    write(test, rule, Files.createTempDirectory(directory, alert.asText()))
                            .toString());
        }

        assertThat(Programs.output(command)).contains("SUCCESS");
    }

    /// Writes a case with only its own rule. With all rules, the cases that last for hours would be
    /// slow.
    ///
    /// @return the file for promtool
    private static Path write(JsonNode test, JsonNode rule, Path directory) throws IOException {
        // promtool compares all annotations, and the cases repeat only the one that has a template.
        ((ObjectNode) rule.path("annotations")).retain("summary");
        YAML.writeValue(
                directory.resolve("rule.yaml").toFile(),
                Map.of("groups", List.of(Map.of("name", "tested", "rules", List.of(rule)))));
        var file = directory.resolve("case.yaml");
        YAML.writeValue(
                file.toFile(), Map.of("rule_files", List.of("rule.yaml"), "tests", List.of(test)));
        return file;
    }

    /// Returns the rules of both sources.
    private static List<JsonNode> rules() throws IOException {
        List<JsonNode> rules = new ArrayList<>();
        for (var file : List.of("../monitoring/alerts.yaml", "examples/platform-alerts.yaml")) {
            rules.addAll(YAML.readTree(Project.K8S.resolve(file).toFile()).findParents("alert"));
        }
        return rules;
    }
}
