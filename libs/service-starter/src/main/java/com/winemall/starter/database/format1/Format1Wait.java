package com.winemall.starter.database.format1;

import com.winemall.settings.installation.InvalidSettingException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.JdbcTemplate;

/// Waits until another process has converted a database of format 1.
public record Format1Wait(Duration timeout, Clock clock) implements Consumer<List<Flyway>> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// @throws InvalidSettingException after the timeout, which does not affect that process
    @Override
    public void accept(List<Flyway> schemas) {
        var pool = schemas.getFirst().getConfiguration().getDataSource();
        var database = new Format1Database(new JdbcTemplate(pool));
        var deadline = clock.instant().plus(timeout);
        while (database.exists()) {
            if (!clock.instant().isBefore(deadline)) {
                throw new InvalidSettingException(
                        "The database %s of version 1.x is not converted after %d s of waiting"
                                .formatted(database.name(), timeout.toSeconds()),
                        "Read the log of the run with winemall.migrations=only, which converts it or says why it cannot");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
