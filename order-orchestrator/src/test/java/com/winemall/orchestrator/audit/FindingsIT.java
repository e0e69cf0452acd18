package com.winemall.orchestrator.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.starter.audit.Check;
import com.winemall.test.TestTokens;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;

/// The life of a finding, from the audit that finds it to the one that resolves it.
@OrchestratorServiceTest
@Tag("slow")
class FindingsIT {

    private static final Scope EVERYTHING = new Scope.Everything(Instant.EPOCH, List.of());

    private final AuditFindings findings;
    private final RestTestClient http;
    private String rule;
    private String old;

    FindingsIT(AuditFindings findings, @LocalServerPort int port) {
        this.findings = findings;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @BeforeEach
    void anAuditFindsAViolation() {
        rule = "rule " + UUID.randomUUID();
        old = UUID.randomUUID().toString();
        audit(old + " is wrong");
    }

    @Test
    void an_acknowledged_finding_does_not_hide_a_new_one() {
        var fresh = UUID.randomUUID() + " is wrong";

        post("/acknowledgement", Map.of("reason", "Counted by hand"))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.status")
                .isEqualTo("ACKNOWLEDGED");

        assertThat(finding().acknowledgement().reason()).isEqualTo("Counted by hand");
        assertThat(finding().acknowledgement().by()).isNotBlank();
        assertThat(audit(old + " is wrong in other words").holds()).isTrue();
        assertThat(audit(old + " is wrong", fresh)).isEqualTo(Check.of(rule, List.of(fresh), 1));
    }

    @Test
    void a_violation_that_comes_back_is_a_new_finding() {
        post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();
        var first = finding().id();

        audit();

        assertThat(findings.find(first).orElseThrow().status()).isEqualTo(Finding.Status.RESOLVED);
        assertThat(audit(old + " is wrong").holds()).isFalse();
        assertThat(finding().id()).isNotEqualTo(first);
    }

    @Test
    void a_check_that_could_not_run_or_names_only_some_violations_resolves_nothing() {
        post("/acknowledgement", Map.of("reason", "Counted by hand")).expectStatus().isOk();

        findings.record(EVERYTHING, List.of(new Check(rule, false, "no answer")));
        findings.record(EVERYTHING, List.of(Check.of(rule, List.of("another one"), 2)));

        assertThat(finding().status()).isEqualTo(Finding.Status.ACKNOWLEDGED);
        assertThat(findings.record(EVERYTHING, List.of(Check.of(rule, List.of(old), 2))))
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

    private Check audit(String... offenders) {
        return findings.record(
                        EVERYTHING, List.of(Check.of(rule, List.of(offenders), offenders.length)))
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
