package com.winemall.starter.messaging.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@NeedsBackends
class DeadLetterRetentionIT {

    @Test
    void dead_letters_are_deleted_ninety_days_after_they_were_settled_however_many_they_are() {
        var database =
                new DriverManagerDataSource(Backends.get().freshDatabase(), "postgres", "postgres");
        OnlineMigration.migrate(
                Flyway.configure().dataSource(database).locations("classpath:db/starter").load());
        var jdbc = JdbcClient.create(database);
        add(jdbc, HousekeepingJob.BATCH_MAX + 100, "REDRIVEN", 91);
        add(jdbc, 1, "DISCARDED", 91);
        add(jdbc, 1, "REDRIVEN", 89);
        add(jdbc, 1, "WAITING", 91);

        new HousekeepingJob(List.of(), jdbc, Clock.systemUTC())
                .purge(new DeadLetterRepository(jdbc, UUID::randomUUID));

        assertThat(jdbc.sql("select status from dead_letter").query(String.class).list())
                .containsExactlyInAnyOrder("REDRIVEN", "WAITING");
        assertThat(
                        jdbc.sql("select count(*) from dead_letter_action")
                                .query(Integer.class)
                                .single())
                .isEqualTo(2);
    }

    /// Adds dead letters that are a year old, and that an operator last acted on so many days ago.
    private static void add(JdbcClient jdbc, int count, String status, int days) {
        jdbc.sql(
                        """
                        with added as (
                            insert into dead_letter (id, topic, consumer, record_partition, record_offset,
                                                     record_sent_at, headers, error, attempts, dead_lettered_at, status)
                            select gen_random_uuid(), 'topic', :status || :days, 0, number, now(), '{}', 'failed', 1,
                                   now() - interval '1 year', :status
                            from generate_series(1, :count) as number
                            returning id)
                        insert into dead_letter_action (dead_letter_id, kind, actor, at)
                        select id, 'REDRIVE', 'Kim', now() - :days * interval '1 day' from added
                        """)
                .param("count", count)
                .param("status", status)
                .param("days", days)
                .update();
    }
}
