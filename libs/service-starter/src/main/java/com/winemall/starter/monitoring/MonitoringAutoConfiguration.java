package com.winemall.starter.monitoring;

import com.winemall.starter.database.jdbc.SqlTimes;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Serves the [DatabaseState] to administrators, and the [AlertApi] to notification-service.
@AutoConfiguration
@Import({AlertEndpoint.class, ClockSkewMonitor.class, DatabaseController.class})
public class MonitoringAutoConfiguration {

    @Bean
    ServerClock postgresClock(JdbcClient jdbc) {
        return new ServerClock(
                "PostgreSQL",
                () ->
                        jdbc.sql("select clock_timestamp() as at")
                                .query((row, _) -> SqlTimes.instant(row, "at"))
                                .single());
    }
}
