package com.winemall.orchestrator.saga.execution;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.saga.SagaTimes;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Search;
import com.winemall.test.TestClock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/// Counts the rows that PostgreSQL reads for the console's live view. The history is rolled back.
@OrchestratorServiceTest
@Transactional
class LiveQueriesIT {

    private static final int HISTORY = 50_000;

    @Autowired private JdbcClient jdbc;
    @Autowired private SagaTimes times;
    @Autowired private TestClock clock;

    @Test
    void the_live_view_reads_no_more_rows_when_the_history_doubles() {
        // The transaction's statistics leave out parallel workers.
        jdbc.sql("set local max_parallel_workers_per_gather = 0").update();
        addHistory();
        long before = rowsReadByLiveView();

        addHistory();

        assertThat(rowsReadByLiveView() - before).isLessThan(HISTORY / 10);
        assertThat(
                        rowsReadBy(it ->
                                it.count(
                                        new Search(null, null, null, null, "wine"),
                                        clock.instant(),
                                        1_000)))
                .as("a text search, which does read the history")
                .isGreaterThan(HISTORY);
    }

    private long rowsReadByLiveView() {
        var now = clock.instant();
        var lists =
                Stream.concat(
                        Stream.of(SagaPhase.values())
                                .map(phase -> new Search(null, phase, null, null, null)),
                        Stream.of(new Search(null, null, true, null, null)));
        return rowsReadBy(queries -> {
            queries.openSagas(now);
            queries.ended(now.minusSeconds(3600));
            lists.forEach(list -> {
                queries.search(list, now, null, 0, 5);
                queries.count(list, now, 1_000);
            });
        });
    }

    /// Uses a new repository, whose caches are empty.
    private long rowsReadBy(Consumer<SagaQueryRepository> reader) {
        var read =
                jdbc.sql(
                                "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relid = 'saga'::regclass")
                        .query(Long.class);
        long before = read.single();
        reader.accept(new SagaQueryRepository(jdbc, times));
        return read.single() - before;
    }

    /// Adds old compensated sagas, and then does the work of autovacuum.
    private void addHistory() {
        jdbc.sql(
                        """
                        insert into saga (order_id, definition_version, state, attempts, reason,
                            paused, order_version, version, data, created_at, updated_at, ended_at)
                        select gen_random_uuid(), 1, 'ORDER_CANCELED', 0, 'PROMO_CODE_REJECTED',
                               false, 1, 4, '{"lastRepliedCommand": "1/check-stock/compensate"}', at, at, at
                        from (select timestamptz '2020-01-01' + (n + (select count(*) from saga)) * interval '1 s' as at
                              from generate_series(1, :sagas) as n) as history
                        """)
                .param("sagas", HISTORY)
                .update();
        jdbc.sql("select brin_summarize_new_values('saga_ended_at')").query().singleValue();
        jdbc.sql("analyze saga").update();
    }
}
