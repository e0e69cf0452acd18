package com.winemall.firstcome;

import static com.winemall.firstcome.TestPools.arrival;
import static com.winemall.firstcome.TestPools.decide;
import static com.winemall.firstcome.TestPools.withWaitlist;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.test.AddedColumns;
import com.winemall.test.ServiceTest;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionOperations;

/// Pools while a newer version's migration adds columns.
@ServiceTest
@Tag("nightly")
class AddedColumnsIT {

    @Autowired private JdbcAdmissionRepository admissionRepository;

    private final DataSource database;
    private final AdmissionService service;
    private final AdmissionSettlementService admissions;
    private final PoolService pools;
    private final PoolAuditor audits;
    private final TransactionOperations transaction;

    AddedColumnsIT(
            DataSource database,
            AdmissionService service,
            AdmissionSettlementService admissions,
            PoolService pools,
            PoolAuditor audits,
            TransactionOperations transaction) {
        this.database = database;
        this.service = service;
        this.admissions = admissions;
        this.pools = pools;
        this.audits = audits;
        this.transaction = transaction;
    }

    @Test
    void no_admission_fails_while_columns_are_added() {
        var terms = withWaitlist(1_000_000);
        pools.open(terms);

        AddedColumns.assertHarmless(database, () -> enterAndRelease(terms.poolId()));

        assertThat(audits.audit(terms.poolId()).orElseThrow().quantity()).isEqualTo(1_000_000);
    }

    private void enterAndRelease(UUID pool) {
        var result = decide(service, pool, arrival(UUID.randomUUID()));

        assertThat(result)
                .isInstanceOfSatisfying(
                        AdmissionResult.Admitted.class,
                        admitted -> {
                            var reference = admitted.admission().reference();
                            transaction.executeWithoutResult(
                                    _ -> admissions.release(List.of(reference), "timedOut"));
                            assertThat(admissionRepository.ofReference(reference)).isNotEmpty();
                        });
    }
}
