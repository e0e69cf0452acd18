package com.winemall.starter.database.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@NeedsBackends
class RecordMapperIT {

    private static final ProductId WINE = new ProductId(new UUID(0, 1));

    private final JdbcClient jdbc =
            JdbcClient.create(
                    new DriverManagerDataSource(
                            Backends.get().freshDatabase(), "postgres", "postgres"));

    private enum Colour {
        RED,
        WHITE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Count(int units) {}

    @Test
    void columns_are_converted_to_the_components_of_the_same_name() {
        record Row(
                ProductId productId,
                PromoCode code,
                Instant soldAt,
                LocalDate due,
                Colour colour,
                int units) {}

        var row =
                select(
                        """
                        :id as product_id, 'SPRING' as code, date '2030-01-02' as due, 'red' as colour,
                        timestamptz '1970-01-01 09:00:00.000001+09' as sold_at, 3::bigint as units, 1 as other
                        """,
                        Row.class);

        assertThat(row)
                .isEqualTo(
                        new Row(
                                WINE,
                                new PromoCode("SPRING"),
                                Instant.EPOCH.plusNanos(1000),
                                LocalDate.of(2030, 1, 2),
                                Colour.RED,
                                3));
    }

    @Test
    void arrays_and_json_keep_their_element_types() {
        record Row(List<ProductId> ids, Set<Colour> colours, List<Count> counts, String raw) {}

        var row =
                select(
                        """
                        array[:id] as ids, array['red', 'WHITE'] as colours,
                        '[{"units": 2}]'::jsonb as counts, '{}'::jsonb as raw
                        """,
                        Row.class);

        assertThat(row)
                .isEqualTo(
                        new Row(
                                List.of(WINE),
                                Set.of(Colour.RED, Colour.WHITE),
                                List.of(new Count(2)),
                                "{}"));
    }

    @Test
    void two_columns_are_read_as_a_map() {
        var query =
                jdbc.sql("select id, units from (values (?::uuid, 3::bigint)) as it (id, units)")
                        .param(WINE.value());

        assertThat(query.query(RecordMapper.toMap(ProductId.class, Integer.class)))
                .isEqualTo(Map.of(WINE, 3));
    }

    @Test
    void null_stays_null() {
        record Row(
                @Nullable ProductId id,
                @Nullable Instant at,
                @Nullable Long price,
                @Nullable Count count) {}

        var row =
                select(
                        "null::uuid as id, null::timestamptz as at, null::int as price, null::jsonb as count",
                        Row.class);

        assertThat(row).isEqualTo(new Row(null, null, null, null));
    }

    @Test
    void a_primitive_is_never_silently_zero() {
        assertThatThrownBy(() -> select("null::int as units", Count.class))
                .isInstanceOf(ConversionFailedException.class);
        assertThatThrownBy(() -> select("1 as other", Count.class))
                .isInstanceOf(BadSqlGrammarException.class);
    }

    private <R extends Record> R select(String columns, Class<R> type) {
        return jdbc.sql("select " + columns)
                .param("id", WINE.value())
                .query(RecordMapper.of(type))
                .single();
    }
}
