package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.UnexpectedResponseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/// Does what the runbook tells an operator to do after a database or Kafka has lost data.
final class Operator {

    /// The audit's grace period, and a second.
    private static final Duration GRACE = Duration.ofSeconds(11);

    /// The operator gives up if the audit stays broken for so long after the last repair.
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(2);

    private static final String END_ORDER = "END_ORDER";
    private static final Set<String> KEEP_REPAIRS = Set.of("KEEP_ORDER", "REFUND_LATER_BUYER");

    private final MallExtension mall;
    private final Map<String, Set<String>> repairs = new HashMap<>();
    private final Set<String> tried = new HashSet<>();
    private Instant lastChange = Instant.now();

    Operator(MallExtension mall) {
        this.mall = mall;
    }

    /// Waits until the databases of exactly these services are known to have lost data.
    void awaitDataLosses(String... services) {
        eventually()
                .untilAsserted(() ->
                        assertThat(withDataLoss())
                                .extracting(it -> it.get("service").asString())
                                .containsExactlyInAnyOrder(services));
    }

    void resolveDataLosses() {
        for (var database : withDataLoss()) {
            var path =
                    "/api/databases/%s/data-losses/%s/resolution"
                            .formatted(
                                    database.get("service").asString(),
                                    database.at("/dataLoss/id").asString());
            post(path, Map.of("reason", "as the runbook says"));
        }
    }

    private List<JsonNode> withDataLoss() {
        return get("/api/databases")
                .get("databases")
                .valueStream()
                .filter(it -> it.has("dataLoss"))
                .toList();
    }

    /// Audits the shop until open findings name all these subjects.
    void awaitFindings(String... subjects) {
        eventually()
                .untilAsserted(() -> {
                    var broken = mall.brokenRules();
                    assertThat(findings())
                            .as("the subjects of %s", broken)
                            .extracting(it -> it.get("subject").asString())
                            .contains(subjects);
                });
    }

    /// Repairs the findings until the audit holds although no grace period hides anything. An order
    /// ends only if it cannot be kept.
    void repairAll() {
        repairUntilTheAuditHolds(true);
    }

    /// Does the same as [#repairAll], but never ends an order.
    void repairAllWithoutEndingOrders() {
        repairUntilTheAuditHolds(false);
    }

    /// Returns the names of the repairs that were run for an order, a sale or a campaign.
    Set<String> repairsOf(String subject) {
        return repairs.getOrDefault(subject, Set.of());
    }

    /// Returns the names of all repairs that were run.
    Set<String> allRepairs() {
        Set<String> names = new TreeSet<>();
        repairs.values().forEach(names::addAll);
        return names;
    }

    /// Resolves the data losses and acknowledges the findings that a failed test has left, so that
    /// the next test does not fail because of them.
    void cleanUp() {
        eventually()
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> {
                    resolveDataLosses();
                    for (var finding : findings()) {
                        OUT.printf("left open: %s%n", describe(finding));
                        post(
                                pathOf(finding) + "/acknowledgement",
                                Map.of("reason", "left by a test"));
                    }
                });
    }

    private void repairUntilTheAuditHolds(boolean mayEndOrders) {
        lastChange = Instant.now();
        Boolean holds =
                eventually(Duration.ofMinutes(10))
                        .pollDelay(Duration.ZERO)
                        .pollInSameThread()
                        .until(
                                () -> auditAndRepair(mayEndOrders),
                                isDone -> isDone || hasPassed(REPAIR_TIMEOUT));
        if (!holds) {
            throw new AssertionError(report());
        }
    }

    /// @return whether the audit holds, and the last repair is older than its grace period
    private boolean auditAndRepair(boolean mayEndOrders) {
        boolean isAtRest = hasPassed(GRACE);
        if (mall.brokenRules().isEmpty()) {
            return isAtRest;
        }
        for (var finding : findings()) {
            try {
                repair(finding, mayEndOrders);
            } catch (UnexpectedResponseException e) {
                // A preview can be outdated by the repair before it. The next round tries again.
                OUT.printf("%s%n  not repaired: %s%n", describe(finding), e.getMessage());
            }
        }
        return false;
    }

    private boolean hasPassed(Duration sinceLastChange) {
        return Instant.now().isAfter(lastChange.plus(sinceLastChange));
    }

    /// Runs the repair for all findings of the rule if there is one, and else the first one.
    private void repair(JsonNode finding, boolean mayEndOrders) {
        var preview = get(pathOf(finding) + "/repairs");
        if (!preview.get("unavailable").isEmpty()) {
            OUT.printf("%s%n  no preview of %s%n", describe(finding), preview.get("unavailable"));
            return;
        }
        List<JsonNode> useful =
                preview.get("repairs")
                        .valueStream()
                        .filter(it -> mayEndOrders || !nameOf(it).equals(END_ORDER))
                        .filter(it -> !isNeedless(finding, nameOf(it)))
                        .toList();
        if (useful.isEmpty()) {
            return;
        }
        var chosen =
                useful.stream()
                        .filter(it -> nameOf(it).endsWith("_FOR_ALL"))
                        .findFirst()
                        .orElse(useful.getFirst());
        var name = nameOf(chosen);
        post(
                pathOf(finding) + "/repairs",
                Map.of(
                        "service",
                        chosen.get("service").asString(),
                        "name",
                        name,
                        "version",
                        chosen.get("version").asString()));
        tried.add(pathOf(finding) + name);
        repairs.computeIfAbsent(finding.get("subject").asString(), _ -> new LinkedHashSet<>())
                .add(name);
        lastChange = Instant.now();
        OUT.printf("%s%n  %s: %s%n", describe(finding), name, chosen.findValuesAsString("en"));
    }

    /// A repair has to work the first time. Keeping or ending an order settles all findings about
    /// it, although the others stay open until the next audit.
    private boolean isNeedless(JsonNode finding, String name) {
        if (name.equals(END_ORDER) || KEEP_REPAIRS.contains(name)) {
            var done = repairsOf(finding.get("subject").asString());
            return done.contains(END_ORDER) || !Collections.disjoint(done, KEEP_REPAIRS);
        }
        return tried.contains(pathOf(finding) + name);
    }

    private String report() {
        List<String> lines = new ArrayList<>();
        lines.add("The audit does not hold after the repairs:");
        lines.addAll(mall.brokenRules());
        for (var finding : findings()) {
            var preview = mall.client().get(pathOf(finding) + "/repairs", mall.admin());
            lines.add(describe(finding));
            lines.add("  run: " + repairsOf(finding.get("subject").asString()));
            lines.add("  offered: " + preview.body());
        }
        return String.join("\n", lines);
    }

    private List<JsonNode> findings() {
        List<JsonNode> findings = new ArrayList<>();
        int pages = 1;
        for (int page = 0; page < pages; page++) {
            var response = get("/api/audit/findings?size=100&page=" + page);
            pages = response.at("/page/totalPages").asInt();
            response.get("content").valueStream().forEach(findings::add);
        }
        return findings;
    }

    private static String pathOf(JsonNode finding) {
        return "/api/audit/findings/" + finding.get("id").asString();
    }

    private static String nameOf(JsonNode repair) {
        return repair.get("name").asString();
    }

    private static String describe(JsonNode finding) {
        return finding.get("ruleId").asString() + ": " + finding.get("detail").asString();
    }

    JsonNode get(String path) {
        return mall.client().get(path, mall.admin()).expect(200).body();
    }

    JsonNode post(String path, Object body) {
        return mall.client().post(path, mall.admin(), body).expect(200, 201).body();
    }
}
