package com.winemall.starter.database.migrations;

import com.winemall.settings.installation.InvalidSettingException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;

/// Waits until another process has migrated the schema. A newer schema is fine: during a rolling
/// update both versions run.
final class AwaitSchemaStrategy implements FlywayMigrationStrategy {

    private static final Logger log = LoggerFactory.getLogger(AwaitSchemaStrategy.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Duration timeout;
    private final Clock clock;

    AwaitSchemaStrategy(Duration timeout, Clock clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /// @throws InvalidSettingException after the timeout
    @Override
    public void migrate(Flyway flyway) {
        var deadline = clock.instant().plus(timeout);
        var missing = missingIn(flyway);
        if (missing.length > 0) {
            log.atInfo()
                    .addKeyValue("missing", missing.length)
                    .log("waiting for schema migrations");
        }
        while (missing.length > 0) {
            if (!clock.instant().isBefore(deadline)) {
                throw new InvalidSettingException(
                        "%d migrations are missing after %d s of waiting; the first is %s of %s"
                                .formatted(
                                        missing.length,
                                        timeout.toSeconds(),
                                        missing[0].getScript(),
                                        flyway.getConfiguration().getLocations()[0]),
                        "Run this version once with winemall.migrations=only, or find out why that"
                                + " run failed");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            missing = missingIn(flyway);
        }
    }

    /// A failed migration is still missing: the other process retries it.
    private static MigrationInfo[] missingIn(Flyway flyway) {
        return Stream.of(flyway.info().all())
                .filter(it ->
                        it.getState() == MigrationState.PENDING
                                || it.getState() == MigrationState.FAILED)
                .toArray(MigrationInfo[]::new);
    }
}
