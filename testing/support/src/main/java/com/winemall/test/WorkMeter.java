package com.winemall.test;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Prints what some work of a benchmark costs. CPU time and the number of statements depend less on
/// CPU contention than the elapsed time does. It needs the embedded PostgreSQL.
public final class WorkMeter {

    private WorkMeter() {}

    public static <T> T measure(String name, Supplier<T> work) {
        try (var connection =
                new SingleConnectionDataSource(
                        Backends.get().databases() + "postgres", "postgres", "postgres", true)) {
            var jdbc = JdbcClient.create(connection);
            jdbc.sql("create extension if not exists pg_stat_statements").update();
            jdbc.sql("alter system set pg_stat_statements.track = top").update();
            jdbc.sql("select pg_reload_conf(), pg_stat_statements_reset()").query().singleRow();
            var postgres = postgresCpuMillisFromNow(jdbc);
            long cpu = cpuMillis(ProcessHandle.current());
            long start = System.nanoTime();

            var result = work.get();

            System.out.printf(
                    "%s: %d ms; CPU of the JVM %d ms, of PostgreSQL %d ms; %s%n",
                    name,
                    Duration.ofNanos(System.nanoTime() - start).toMillis(),
                    cpuMillis(ProcessHandle.current()) - cpu,
                    postgres.getAsLong(),
                    statements(jdbc));
            return result;
        }
    }

    /// Returns a stopwatch for the CPU time of PostgreSQL. It misses the sessions and parallel
    /// workers that end before it is read.
    public static LongSupplier postgresCpuMillisFromNow(JdbcClient jdbc) {
        var before = cpuMillisBySession(jdbc);
        return () ->
                cpuMillisBySession(jdbc).entrySet().stream()
                        .mapToLong(it -> it.getValue() - before.getOrDefault(it.getKey(), 0L))
                        .sum();
    }

    private static String statements(JdbcClient jdbc) {
        return jdbc.sql(
                        """
                        select sum(calls) || E' statements, the slowest:\\n'
                               || array_to_string((array_agg(line order by total_exec_time desc))[:8], E'\\n')
                        from pg_stat_statements,
                             format('%8s ms %7s calls  %s', round(total_exec_time), calls,
                                    left(regexp_replace(query, '\\s+', ' ', 'g'), 100)) as line
                        """)
                .query(String.class)
                .single();
    }

    private static Map<Long, Long> cpuMillisBySession(JdbcClient jdbc) {
        Map<Long, Long> millis = new HashMap<>();
        var pids = jdbc.sql("select pid from pg_stat_activity").query((row, _) -> row.getLong(1));
        for (long pid : pids.list()) {
            ProcessHandle.of(pid).ifPresent(it -> millis.put(pid, cpuMillis(it)));
        }
        return millis;
    }

    private static long cpuMillis(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }
}
