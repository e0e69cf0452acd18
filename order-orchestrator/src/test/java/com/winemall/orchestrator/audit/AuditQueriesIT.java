package com.winemall.orchestrator.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditQueryRunner;
import com.winemall.orchestrator.OrchestratorServiceTest;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrchestratorServiceTest
class AuditQueriesIT {

    private final AuditQueryRunner queries;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    AuditQueriesIT(AuditQueryRunner queries, JdbcClient jdbc, TransactionOperations transaction) {
        this.queries = queries;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /// The transaction keeps all statements on one connection.
    @Test
    void postgres_keeps_no_plan_of_a_query_that_the_audit_repeats() {
        transaction.executeWithoutResult(_ -> {
            for (int i = 0; i < 20; i++) {
                countReplies(jdbc, "ordinary");
            }
            for (int i = 0; i < 20; i++) {
                queries.run(planning -> countReplies(planning, "audited"));
            }

            assertThat(usesOfAKeptPlan("ordinary")).isPositive();
            assertThat(usesOfAKeptPlan("audited")).isZero();
        });
    }

    private static long countReplies(JdbcClient jdbc, String label) {
        return jdbc.sql("select count(*) as " + label + " from early_reply where type <> :type")
                .param("type", "any")
                .query(Long.class)
                .single();
    }

    private long usesOfAKeptPlan(String label) {
        return jdbc.sql(
                        "select generic_plans from pg_prepared_statements where statement like :start")
                .param("start", "select count(*) as " + label + "%")
                .query(Long.class)
                .single();
    }
}
