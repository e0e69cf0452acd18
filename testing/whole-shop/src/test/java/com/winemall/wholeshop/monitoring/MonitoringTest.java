package com.winemall.wholeshop.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.wholeshop.monitoring.MonitoringConfig.Alert;
import com.winemall.wholeshop.monitoring.MonitoringConfig.Panel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each alert has a severity and a section in the runbook.
class MonitoringTest {

    private static final Path PROJECT =
            Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent().getParent();

    @Test
    void every_alert_has_a_section_in_the_runbook() {
        var config = MonitoringConfig.in(PROJECT);

        assertThat(config.alerts()).hasSizeGreaterThan(20);
        assertThat(config.invalidAlerts()).isEmpty();
        assertThat(config.alerts()).extracting(Alert::name).doesNotHaveDuplicates();
    }

    @Test
    void every_panel_shows_only_the_selected_shop() {
        for (var panel : MonitoringConfig.in(PROJECT).panels()) {
            for (var metric : Expression.metrics(panel.expression())) {
                assertThat(panel.expression())
                        .as(panel.where())
                        .doesNotContainPattern(
                                "\\b" + metric + "\\b(?!\\{namespace=\"\\$namespace\")");
            }
        }
    }

    @Test
    void panels_tell_the_backpressure_of_the_gateway_from_its_other_responses() {
        assertThat(MonitoringConfig.in(PROJECT).panels())
                .map(Panel::expression)
                .filteredOn(it -> it.matches(".*http_server_requests\\w+\\{[^}]*\"gateway\".*"))
                .isNotEmpty()
                .allMatch(it -> it.contains("backpressure"));
    }

    @Test
    void an_alert_without_its_section_is_found() {
        var planted =
                config(
                        alert("NoSection", "https://docs.example.com/runbook#nowhere"),
                        alert("NotNamed", "https://docs.example.com/runbook#service-down"),
                        alert("NoRunbook", "null"),
                        alert("Fine", "https://docs.example.com/runbook#service-down"),
                        new Alert(
                                "Unclear",
                                "up",
                                "shrug",
                                "https://docs.example.com/runbook#service-down"));

        assertThat(planted.invalidAlerts())
                .containsExactly(
                        "NoSection: there is no https://docs.example.com/runbook#nowhere",
                        "NotNamed: https://docs.example.com/runbook#service-down does not name it",
                        "NoRunbook: there is no null",
                        "Unclear: severity shrug");
    }

    @Test
    void a_metric_that_no_service_has_is_reported_with_its_dashboard() {
        var planted =
                new MonitoringConfig(
                        List.of(
                                new Alert("Renamed", "max(winemall_sagas_stock) > 0", "page", ""),
                                new Alert("Down", "up == 0", "page", "")),
                        List.of(
                                new Panel("The shop, Open", "sum(winemall_sagas_open)"),
                                new Panel("The shop, Stuck", "sum(winemall_sagas_stuck)")),
                        Map.of());

        assertThat(
                        planted.unknown(
                                """
                                # HELP winemall_sagas_stock is only spoken of
                                winemall_sagas_stuck{reason="PAUSED"} 0.0
                                winemall_sagas_open_total 1.0
                                """))
                .containsExactlyInAnyOrder(
                        "alert Renamed: winemall_sagas_stock",
                        "The shop, Open: winemall_sagas_open");
    }

    @ParameterizedTest
    @MethodSource
    void the_metrics_of_an_expression_are_found(String expression, Set<String> metrics) {
        assertThat(Expression.metrics(expression)).isEqualTo(metrics);
    }

    static Stream<Arguments> the_metrics_of_an_expression_are_found() {
        return Stream.of(
                Arguments.of("up == 0", Set.of("up")),
                Arguments.of("absent(a_total)", Set.of("a_total")),
                Arguments.of("sum by (service, topic) (a) > 1e3", Set.of("a")),
                Arguments.of("sum(a{x=\"b\", y=~\"c|d(e)\"}) by (x)", Set.of("a")),
                Arguments.of(
                        "rate(a_sum[5m]) / rate(a_count[$__rate_interval])",
                        Set.of("a_sum", "a_count")),
                Arguments.of(
                        "a and on (x) group_left (y) b offset 5m unless c", Set.of("a", "b", "c")),
                Arguments.of(
                        "histogram_quantile(0.99, sum by (le) (rate(a_bucket{s=\"}\"}[1m]))) or vector(0)",
                        Set.of("a_bucket")),
                Arguments.of("max_over_time(a[30s]) == bool 1", Set.of("a")));
    }

    private static MonitoringConfig config(Alert... alerts) {
        return new MonitoringConfig(
                List.of(alerts),
                List.of(),
                Map.of("service-down", "Service down\n\nAlerts: `Fine`, `Unclear`."));
    }

    private static Alert alert(String name, String runbook) {
        return new Alert(name, "up", "page", runbook);
    }
}
