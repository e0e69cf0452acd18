package com.winemall.starter.database.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SqlArraysTest {

    private static final UUID ID = UUID.fromString("0199a0b0-0000-7000-8000-000000000001");

    private static final List<Row> ROWS =
            List.of(
                    new Row(ID, Instant.EPOCH, 1, 10_000_000_000L, true, new byte[] {1, 2}),
                    new Row(ID, null, -2, 0, false, new byte[0]));

    @Test
    void rows_become_one_array_for_each_column() {
        assertThat(SqlArrays.texts(ROWS, Row::id)).containsExactly(ID.toString(), ID.toString());
        assertThat(SqlArrays.ints(ROWS, Row::count)).containsExactly(1, -2);
        assertThat(SqlArrays.longs(ROWS, Row::money)).containsExactly(10_000_000_000L, 0);
        assertThat(SqlArrays.booleans(ROWS, Row::open)).containsExactly(true, false);
        assertThat(SqlArrays.bytes(ROWS, Row::payload)).isDeepEqualTo(new byte[][] {{1, 2}, {}});
    }

    @Test
    void null_stays_null() {
        assertThat(SqlArrays.texts(ROWS, Row::at)).containsExactly("1970-01-01T00:00:00Z", null);
    }

    @Test
    void no_rows_become_empty_arrays() {
        List<Row> none = List.of();

        assertThat(SqlArrays.texts(none, Row::id)).isEmpty();
        assertThat(SqlArrays.ints(none, Row::count)).isEmpty();
        assertThat(SqlArrays.longs(none, Row::money)).isEmpty();
        assertThat(SqlArrays.booleans(none, Row::open)).isEmpty();
        assertThat(SqlArrays.bytes(none, Row::payload)).isEmpty();
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(
            UUID id, @Nullable Instant at, int count, long money, boolean open, byte[] payload) {}
}
