package com.winemall.shop.growth;

import com.winemall.test.Backends;
import com.winemall.test.WorkMeter;
import java.util.function.LongSupplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Counts the buffers that statements read in all services' databases, with `pg_stat_statements`.
/// Unlike a duration, the count depends on neither the machine nor its caches.
final class BufferMeter implements AutoCloseable {

    private final SingleConnectionDataSource connection =
            new SingleConnectionDataSource(
                    Backends.get().databases() + "postgres", "postgres", "postgres", true);
    private final JdbcClient jdbc = JdbcClient.create(connection);

    BufferMeter() {
        jdbc.sql("create extension pg_stat_statements").update();
        jdbc.sql("alter system set pg_stat_statements.track = top").update();
        jdbc.sql("select pg_reload_conf()").query().singleRow();
    }

    Reading measure(Runnable work) {
        jdbc.sql("select pg_stat_statements_reset()").query().singleRow();
        work.run();
        return jdbc.sql(
                        """
                        select sum(buffers), sum(calls),
                               array_to_string((array_agg(format('[%s in %s calls, %s ms] %s', buffers, calls, ms, query)
                                                          order by buffers desc))[:5], ' ')
                        from (select shared_blks_hit + shared_blks_read as buffers, calls, query,
                                     round(total_exec_time) as ms
                              from pg_stat_statements join pg_database on dbid = oid
                              where datname <> current_database()) as statements
                        having count(*) > 0
                        """)
                .query((row, _) ->
                        new Reading(
                                row.getLong(1),
                                row.getLong(2),
                                row.getString(3).replaceAll("\\s+", " ")))
                .optional()
                .orElse(new Reading(0, 0, ""));
    }

    LongSupplier postgresCpuMillisFromNow() {
        return WorkMeter.postgresCpuMillisFromNow(jdbc);
    }

    @Override
    public void close() {
        connection.destroy();
    }

    /// @param sql the five statements that read the most
    record Reading(long buffers, long statements, String sql) {}
}
