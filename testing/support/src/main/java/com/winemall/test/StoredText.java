package com.winemall.test;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Searches a whole database, so that a test also covers the tables that are added later.
public final class StoredText {

    private StoredText() {}

    /// Returns the tables that have this text in any column, as text or as bytes.
    public static List<String> tablesWith(String text, JdbcClient jdbc) {
        return jdbc
                .sql("select quote_ident(tablename) from pg_tables where schemaname = 'public'")
                .query((row, _) -> row.getString(1))
                .list()
                .stream()
                .filter(table -> has(table, text, jdbc))
                .toList();
    }

    private static boolean has(String table, String text, JdbcClient jdbc) {
        return jdbc.sql(
                        """
                        select exists (
                            select from %s whole
                            where strpos(whole::text, :text) > 0
                               or strpos(whole::text, encode(convert_to(:text, 'UTF8'), 'hex')) > 0)
                        """
                                .formatted(table))
                .param("text", text)
                .query(Boolean.class)
                .single();
    }
}
