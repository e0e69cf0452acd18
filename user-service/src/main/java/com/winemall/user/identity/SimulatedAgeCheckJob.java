package com.winemall.user.identity;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.user.session.RevocationRepository;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Revokes the simulator's age verifications once the shop runs without the simulator. Anyone could
/// pass them, under any identity.
@Component
class SimulatedAgeCheckJob extends LoadedAtStart {

    private static final Logger log = LoggerFactory.getLogger(SimulatedAgeCheckJob.class);

    private final boolean isSimulated;
    private final RevocationRepository revocations;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    SimulatedAgeCheckJob(
            Optional<AdultCheck> agency,
            RevocationRepository revocations,
            JdbcClient jdbc,
            TransactionOperations transaction) {
        this.isSimulated = SimulatedAdultCheck.isUsed(agency);
        this.revocations = revocations;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /// Runs once more later, because instances with the simulator outlive this one's start in a
    /// rolling update.
    @Override
    @Scheduled(initialDelay = 15, timeUnit = TimeUnit.MINUTES)
    protected void load() {
        transaction.executeWithoutResult(_ -> {
            jdbc.sql("set local statement_timeout = 0").update();
            jdbc.sql(
                            "update user_account set age_check_simulated = ? where age_check_simulated is null")
                    .param(isSimulated)
                    .update();
            if (!isSimulated) {
                revoke();
            }
        });
    }

    private void revoke() {
        var revoked =
                jdbc.sql(
                                """
                                update user_account
                                set adult = false, identity_hash = null, period_until = null,
                                    age_check_simulated = false, version = version + 1
                                where age_check_simulated
                                returning id, version - 1 as former_version
                                """)
                        .query(RecordMapper.of(Revoked.class))
                        .list();
        revoked.forEach(it -> revocations.revoke(it.id(), it.formerVersion()));
        if (!revoked.isEmpty()) {
            log.atInfo()
                    .addKeyValue("users", revoked.size())
                    .log("simulated age verifications revoked");
        }
    }

    private record Revoked(CustomerId id, long formerVersion) {}
}
