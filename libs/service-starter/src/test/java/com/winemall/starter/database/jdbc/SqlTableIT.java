package com.winemall.starter.database.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.winemall.contracts.ProductId;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@NeedsBackends
class SqlTableIT {

    private record Secret(String value) {

        @Override
        public String toString() {
            return "hidden";
        }
    }

    private record Place(String name, int shelf) {}

    private record Stay(@Nullable Place place, Instant since, @Nullable Duration keptSeconds) {}

    private record Crate(
            ProductId id,
            Stay stay,
            @Nullable Secret code,
            List<String> labels,
            Set<DayOfWeek> days,
            List<Place> history,
            List<Integer> counts) {}

    private static final RecordMapper<Crate> MAPPER =
            RecordMapper.of(Crate.class)
                    .flatten(Stay.class, Place.class)
                    .rename("place.name", "cellar")
                    .json("counts")
                    .nullFor("counts", List.of());

    private static final SqlTable<Crate> TABLE =
            SqlTable.of("crate", "id", MAPPER).derive("moves", "integer", it -> it.history.size());

    private static final Crate FULL =
            new Crate(
                    id(1),
                    new Stay(
                            new Place("north", 3),
                            Instant.EPOCH.plusNanos(1000),
                            Duration.ofHours(2)),
                    new Secret("1234"),
                    List.of("a \"b\", {c}", "d\\e", "NULL", ""),
                    Set.of(DayOfWeek.MONDAY),
                    List.of(new Place("south", 1)),
                    List.of(1, 2));

    private final JdbcClient jdbc =
            JdbcClient.create(
                    new DriverManagerDataSource(
                            Backends.get().freshDatabase(), "postgres", "postgres"));

    @BeforeEach
    void createTable() {
        jdbc.sql(
                        """
                        create table crate (
                            id uuid primary key, cellar text, shelf integer, since timestamptz,
                            kept_seconds bigint, code text, labels text[], days text[],
                            history jsonb, counts jsonb, moves integer)
                        """)
                .update();
    }

    @Test
    void records_are_read_as_they_were_inserted() {
        TABLE.insert(jdbc, List.of(FULL, empty(2)));

        assertThat(all()).containsExactly(FULL, empty(2));
        assertThat(
                        jdbc.sql("select moves from crate where counts is null")
                                .query(Integer.class)
                                .list())
                .containsExactly(0);
    }

    @Test
    void an_update_and_an_upsert_write_every_column() {
        TABLE.store(jdbc, List.of(empty(1)));

        assertThat(TABLE.update(jdbc, List.of(FULL, empty(2)))).isOne();
        assertThat(all()).containsExactly(FULL);

        TABLE.store(jdbc, List.of(empty(1), empty(2)));
        assertThat(all()).containsExactly(empty(1), empty(2));
    }

    @Test
    void a_partial_update_knows_which_changes_it_stores() {
        var stay = TABLE.only("cellar", "shelf", "since", "kept_seconds");
        var moved = new Crate(id(1), FULL.stay, null, List.of(), Set.of(), List.of(), List.of());
        TABLE.insert(jdbc, List.of(empty(1)));

        stay.update(jdbc, List.of(FULL));

        assertThat(all()).containsExactly(moved);
        assertThat(stay.covers(empty(1), moved)).isTrue();
        assertThat(stay.covers(empty(1), FULL)).isFalse();
        assertThat(TABLE.only("cellar", "shelf", "since").covers(empty(1), moved)).isFalse();
    }

    @Test
    void a_mistake_in_the_declaration_fails_at_once() {
        assertThatIllegalArgumentException().isThrownBy(() -> MAPPER.rename("colour", "color"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SqlTable.of("crate", "id", MAPPER.rename("shelf", "code")));
    }

    private List<Crate> all() {
        return jdbc.sql(TABLE.select() + "order by id").query(TABLE).list();
    }

    private static Crate empty(int number) {
        var stay = new Stay(null, Instant.EPOCH, null);
        return new Crate(id(number), stay, null, List.of(), Set.of(), List.of(), List.of());
    }

    private static ProductId id(int number) {
        return new ProductId(new UUID(0, number));
    }
}
