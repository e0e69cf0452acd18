package com.winemall.orchestrator.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Violation;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The life of a finding, from the audit that finds it to the one that resolves it.
@OrchestratorServiceTest
class FindingsIT {

    private static final AuditRule RULE = AuditRule.PAYMENT_MATCHES_PROVIDER;

    private final JdbcClient jdbc;
    private final AuditFindingRepository findings;
    private final RestTestClient http;

    private UUID old;

    FindingsIT(JdbcClient jdbc, AuditFindingRepository findings, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.findings = findings;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @BeforeEach
    void anAuditFindsAViolation() {
        old = UUID.randomUUID();
        audit(new Violation(old, "is wrong"));
    }

    @Test
    void an_acknowledged_finding_does_not_hide_a_new_one() {
        var fresh = new Violation(UUID.randomUUID(), "is wrong");

        post("/acknowledgement", Map.of("reason", "Counted by hand"))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.status")
                .isEqualTo("ACKNOWLEDGED");

        assertThat(finding().acknowledgement().reason()).isEqualTo("Counted by hand");
        assertThat(finding().acknowledgement().by()).isNotBlank();
        assertThat(audit(new Violation(old, "is wrong in other words")).holds()).isTrue();
        assertThat(audit(new Violation(old, "is wrong"), fresh))
                .isEqualTo(Check.of(RULE, List.of(fresh), 1));
    }

    @Test
    void a_decision_reports_its_subject_as_staff_involvement() {
        try (var reports = TestTopic.open(Topics.ORDER_INVOLVEMENTS)) {
            post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();

            assertThat(reports.await(it -> it.subjectId().equals(old)).at()).isNotNull();
        }
    }

    @Test
    void a_violation_that_recurs_is_a_new_finding() {
        post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();
        var first = finding().id();

        audit();

        assertThat(findings.find(first).orElseThrow().status()).isEqualTo(Finding.Status.RESOLVED);
        assertThat(audit(new Violation(old, "is wrong")).holds()).isFalse();
        assertThat(finding().id()).isNotEqualTo(first);
    }

    @Test
    void a_check_that_could_not_run_or_names_only_some_violations_resolves_nothing() {
        post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();

        findings.record(everything(), List.of(Check.notRun(RULE, "no response")));
        findings.record(
                everything(),
                List.of(Check.of(RULE, List.of(new Violation(UUID.randomUUID(), "is wrong")), 2)));

        assertThat(finding().status()).isEqualTo(Finding.Status.ACKNOWLEDGED);
        assertThat(
                        findings.record(
                                everything(),
                                List.of(
                                        Check.of(
                                                RULE, List.of(new Violation(old, "is wrong")), 2))))
                .noneMatch(Check::holds);
    }

    @Test
    void a_decision_needs_a_reason_or_a_current_preview() {
        var unknown =
                Map.of("service", "no-such-service", "name", "NONE", "version", "0".repeat(16));

        post("/acknowledgement", Map.of("reason", " ")).expectStatus().isBadRequest();
        post("/repairs", unknown).expectBody().jsonPath("$.code").isEqualTo("REPAIR_OUTDATED");

        assertThat(finding().status()).isEqualTo(Finding.Status.OPEN);
        assertThat(finding().repair()).isNull();
    }

    @Test
    void an_order_is_held_until_its_finding_is_acknowledged() {
        assertThat(findings.orderFindings(Set.of()).held()).contains(new OrderId(old));
        assertThat(findings.orderFindings(Set.of()).accepted()).isEmpty();

        post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();

        assertThat(findings.orderFindings(Set.of()).held()).doesNotContain(new OrderId(old));
        assertThat(findings.orderFindings(Set.of()).accepted()).containsExactly(new OrderId(old));
    }

    @ParameterizedTest
    @EnumSource(names = {"OUTCOME_HAS_EMAIL", "PROGRESS_HAS_EMAIL"})
    void a_missing_email_is_a_finding_that_holds_no_order(AuditRule rule) {
        var order = UUID.randomUUID();

        findings.record(
                everything(),
                List.of(Check.of(rule, List.of(new Violation(order, "has no email")))));

        assertThat(findings.unresolved()).extracting(Finding::subject).contains(order);
        assertThat(findings.orderFindings(Set.of()).held()).doesNotContain(new OrderId(order));
    }

    @Test
    void a_finding_and_its_hold_outlive_a_service_that_words_the_rule_differently() {
        var first = finding().id();
        var mentioned = UUID.randomUUID();
        var json = JsonMapper.shared();
        ObjectNode sent =
                json.valueToTree(
                        Check.of(
                                RULE,
                                List.of(new Violation(old, mentioned + " has taken its money"))));
        sent.put("name", "the books agree").putObject("title").put("en", "the books agree");

        findings.record(everything(), List.of(json.treeToValue(sent, Check.class)));

        assertThat(finding().id()).isEqualTo(first);
        assertThat(findings.orderFindings(Set.of()).held())
                .contains(new OrderId(old))
                .doesNotContain(new OrderId(mentioned));

        audit();

        assertThat(findings.orderFindings(Set.of()).held()).doesNotContain(new OrderId(old));
    }

    @Test
    void a_rule_that_was_removed_holds_no_order() {
        jdbc.sql("update audit_finding set rule = 'REMOVED' where subject = ?").param(old).update();

        assertThat(findings.orderFindings(Set.of()).held()).doesNotContain(new OrderId(old));
        assertThat(findings.list(Finding.Status.OPEN, 0, 1_000))
                .hasSize((int) findings.count(Finding.Status.OPEN))
                .noneMatch(it -> it.subject().equals(old));
    }

    @Test
    void a_slow_audit_does_not_resolve_what_another_one_has_found_meanwhile() {
        audit();
        var slow = everything();
        audit(new Violation(old, "has lost its refund"));

        findings.record(slow, List.of(Check.of(RULE, List.of())));

        assertThat(findings.orderFindings(Set.of()).held()).contains(new OrderId(old));
        audit();
        assertThat(findings.orderFindings(Set.of()).held()).doesNotContain(new OrderId(old));
    }

    private AuditScope everything() {
        return new AuditScope.Everything(Instant.EPOCH, findings.unresolved(), Set.of());
    }

    private Check audit(Violation... offenders) {
        return findings.record(
                        everything(), List.of(Check.of(RULE, List.of(offenders), offenders.length)))
                .getFirst();
    }

    private Finding finding() {
        return findings.unresolved().stream()
                .filter(it -> it.subject().equals(old))
                .findAny()
                .orElseThrow();
    }

    private RestTestClient.ResponseSpec post(String path, Object body) {
        return http.post()
                .uri("/api/audit/findings/" + finding().id() + path)
                .header(
                        "Authorization",
                        "Bearer " + TestTokens.admin(new CustomerId(UUID.randomUUID())))
                .body(body)
                .exchange();
    }
}
