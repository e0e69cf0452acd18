package com.winemall.starter.database.failover;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/// Makes the connection pool follow a PostgreSQL failover.
@AutoConfiguration
public class FailoverAutoConfiguration {

    @Bean
    static BeanPostProcessor serverConnections() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof HikariDataSource pool) {
                    pool.setDataSource(new FailoverDataSource(pool));
                }
                return bean;
            }
        };
    }

    @Bean
    FailoverWatcher failoverWatcher(DataSource database) throws SQLException {
        return new FailoverWatcher(
                (FailoverDataSource) database.unwrap(HikariDataSource.class).getDataSource());
    }
}
