package com.winemall.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.test.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Generates the ER diagrams of `docs/reference/data-model.md` from the migrated databases. The
/// comment at the start of each diagram selects its service and tables.
class DataModelIT {

    private static final Path PROJECT = Path.of("../..");
    private static final Path DOCUMENT = PROJECT.resolve("docs/reference/data-model.md");
    private static final Pattern DIAGRAM = Pattern.compile("(%% ([a-z-]+): ([a-z_ ]+)\n)[^`]*");

    private static final String ENTITIES =
            """
            select format(E'    %s {\\n%s    }\\n', attrelid::regclass, string_agg(
                       format(E'        %s %s%s\\n', regexp_replace(typname, '^_(.*)', '\\1[]'), attname,
                              case when 'p' = any(kinds) then ' PK' when 'f' = any(kinds) then ' FK' end),
                       '' order by attnum))
            from pg_attribute
            join pg_type on pg_type.oid = atttypid,
            lateral (select array_agg(contype) as kinds from pg_constraint
                     where conrelid = attrelid and attnum = any(conkey) and contype in ('p', 'f')) keys
            where attrelid = any(:tables::regclass[]) and attnum > 0
              and (kinds is not null or attname ~ :columns)
            group by attrelid
            order by array_position(:tables::regclass[], attrelid::regclass)
            """;

    /// The columns that are shown besides the keys.
    private static final String MAIN_COLUMNS =
            "^((order|customer|product|sale|campaign|payment|pool)_id|status|state|kind|name|email|code|number|quantity|lines|amount|total|price|on_hand|held|due_at|expires_at)$";

    private static final String RELATIONSHIPS =
            """
            select distinct format(E'    %s %s--%s %s : %s\\n', confrelid::regclass,
                case when attnotnull then '||' else '|o' end,
                case when exists (select from pg_constraint key where key.conrelid = fk.conrelid
                                  and key.contype in ('p', 'u') and key.conkey <@ fk.conkey)
                     then 'o|' else 'o{' end,
                conrelid::regclass, attname) collate "C"
            from pg_constraint fk
            join pg_attribute on attrelid = conrelid and attnum = conkey[1]
            where contype = 'f' and array[conrelid, confrelid]::regclass[] <@ :tables::regclass[]
            order by 1
            """;

    @Test
    void the_diagrams_are_up_to_date() throws IOException {
        var expected =
                DIAGRAM.matcher(Files.readString(DOCUMENT))
                        .replaceAll(it ->
                                it.group(1) + diagram(it.group(2), it.group(3).split(" ", -1)));
        if (Boolean.getBoolean("winemall.data-model.write")) {
            Files.writeString(DOCUMENT, expected);
        }

        assertThat(Files.readString(DOCUMENT))
                .as("outdated; run this test with -Dwinemall.data-model.write=true")
                .contains("uuid id PK")
                .isEqualTo(expected);
    }

    private static String diagram(String service, String[] tables) {
        var database =
                new DriverManagerDataSource(Backends.get().freshDatabase(), "postgres", "postgres");
        for (var module : List.of("libs/service-starter", "libs/first-come", service)) {
            OnlineMigration.migrate(
                    Flyway.configure()
                            .dataSource(database)
                            .locations(
                                    "filesystem:"
                                            + PROJECT.resolve(module + "/src/main/resources/db"))
                            .table(module.replaceAll("\\W", "_"))
                            .baselineOnMigrate(true)
                            .baselineVersion("0")
                            .load());
        }
        return Stream.of(ENTITIES, RELATIONSHIPS)
                .flatMap(sql ->
                        JdbcClient.create(database)
                                .sql(sql)
                                .param("tables", tables)
                                .param("columns", MAIN_COLUMNS)
                                .query(String.class)
                                .list()
                                .stream())
                .collect(Collectors.joining());
    }
}
