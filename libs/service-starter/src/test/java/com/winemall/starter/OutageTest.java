package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.UncategorizedSQLException;

class OutageTest {

    @Test
    void a_read_only_server_after_a_failover_is_an_outage() {
        assertThat(Outage.isCauseOf(failure("25006"))).isTrue();
        assertThat(Outage.isCauseOf(failure("22P02"))).isFalse();
    }

    private static UncategorizedSQLException failure(String state) {
        return new UncategorizedSQLException("task", "sql", new SQLException("no", state));
    }
}
