package com.winemall.starter.monitoring;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.convert.DurationStyle;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AlertRuleTest {

    private static final Path ALERTS = Path.of("../../deploy/monitoring/alerts.yaml");

    /// The paging rules that the shop does not evaluate, and why.
    private static final Map<String, String> NOT_EVALUATED =
            Map.of(
                    "ServiceMissing",
                    "only meaningful with the service discovery of Prometheus",
                    "GatewayCircuitBreakerOpen",
                    "ServiceDown reports a silent service, and the uptime URL a silent gateway");

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final TestClock clock = new TestClock(Instant.parse("2027-01-04T10:00:00Z"));
    private final AlertEndpoint endpoint = new AlertEndpoint(meters, clock);

    @Test
    void each_paging_rule_is_evaluated_or_has_a_reason_not_to_be() throws IOException {
        var rules = prometheusRules();
        Set<String> covered = new HashSet<>(NOT_EVALUATED.keySet());
        AlertRule.ALL.forEach(rule -> assertThat(covered.add(rule.name())).isTrue());

        assertThat(rules.keySet().stream().filter(name -> pages(rules.get(name))))
                .isNotEmpty()
                .isSubsetOf(covered);
        assertThat(rules.keySet()).containsAll(NOT_EVALUATED.keySet());
    }

    @Test
    void a_rule_has_the_severity_duration_metric_and_threshold_of_its_namesake()
            throws IOException {
        prometheusRules()
                .forEach((name, theirs) ->
                        AlertRule.named(name).ifPresent(ours -> assertSame(ours, theirs)));
    }

    @ParameterizedTest
    @CsvSource({
        "winemall.audit.holds, rule, A, 0, AuditInvariantBroken",
        "winemall.audit.holds, rule, A, 1, ''",
        "winemall.sagas.stuck, reason, ORDER_SERVICE, 1, SagasStuck",
        "winemall.sagas.stuck, reason, PAUSED, 1, ''",
        "winemall.sagas.oldest.age, state, CHECK_STOCK, 301, SagaUndecidedForLong",
        "winemall.sagas.oldest.age, state, CHECK_STOCK, 300, ''",
        "winemall.sagas.oldest.age, state, AWAIT_STOCK, 301, ''",
        "winemall.disk.used.ratio, service, a, 0.85, DiskFilling",
        "winemall.disk.used.ratio, service, a, 0.84, ''",
        "winemall.backup.stale, service, a, 1, BackupStale"
    })
    void a_selected_gauge_is_compared_with_the_threshold(
            String meter, String tag, String label, double value, String expected) {
        Gauge.builder(meter, () -> value).tag(tag, label).register(meters);

        assertThat(String.join(",", endpoint.active().names())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1900, ''", "2100, ClockSkew", "-2100, ClockSkew"})
    void clock_skew_is_in_seconds_and_has_either_sign(int millis, String expected) {
        TimeGauge.builder("winemall.clock.offset", () -> millis, TimeUnit.MILLISECONDS)
                .register(meters);

        assertThat(String.join(",", endpoint.active().names())).isEqualTo(expected);
    }

    @Test
    void a_rejected_key_counts_for_five_minutes() {
        var rejected = meters.counter("winemall.payment.key.rejected");
        assertThat(endpoint.active().names()).isEmpty();

        rejected.increment();
        assertThat(endpoint.active().names()).isEqualTo(List.of("PaymentKeyRejected"));
        clock.advance(Duration.ofMinutes(4));
        assertThat(endpoint.active().names()).isEqualTo(List.of("PaymentKeyRejected"));
        clock.advance(Duration.ofMinutes(1));
        assertThat(endpoint.active().names()).isEmpty();
    }

    private static void assertSame(AlertRule ours, JsonNode theirs) {
        assertThat(ours.critical()).as(ours.name()).isEqualTo(pages(theirs));
        assertThat(ours.pendingFor())
                .as(ours.name())
                .isEqualTo(
                        DurationStyle.detectAndParse(
                                theirs.has("for") ? theirs.get("for").asString() : "0s"));
        var condition = ours.condition();
        if (condition != null) {
            var operator =
                    switch (condition.comparison()) {
                        case ABOVE, ABSOLUTE_ABOVE, INCREASE_ABOVE -> " > ";
                        case AT_LEAST -> " >= ";
                        case EQUAL -> " == ";
                    };
            var threshold = BigDecimal.valueOf(condition.threshold()).stripTrailingZeros();
            assertThat(theirs.path("expr").asString())
                    .contains(condition.meter().replace('.', '_'))
                    .containsPattern(
                            Pattern.quote(operator + threshold.toPlainString()) + "(?![\\d.])");
        }
    }

    private static boolean pages(JsonNode rule) {
        return rule.at("/labels/severity").asString().equals("page");
    }

    private static Map<String, JsonNode> prometheusRules() throws IOException {
        Object file = new Yaml().load(Files.readString(ALERTS));
        JsonNode tree = JsonMapper.shared().valueToTree(file);
        return tree.findParents("alert").stream()
                .collect(toMap(rule -> rule.path("alert").asString(), rule -> rule));
    }
}
