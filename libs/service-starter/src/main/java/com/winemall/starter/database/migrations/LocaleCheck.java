package com.winemall.starter.database.migrations;

import com.winemall.settings.installation.InvalidSettingException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Detects a database with an ASCII-only locale. In it, `ilike` does not find "Échezeaux" by
/// "échezeaux", and Korean words have no trigrams.
final class LocaleCheck {

    private LocaleCheck() {}

    /// Trigrams follow `LC_CTYPE` with every locale provider, while `lower` follows the provider's
    /// own locale. So both are checked. The order of sorting does not matter.
    ///
    /// @throws InvalidSettingException if searches would miss rows
    static void requireUnicode(JdbcClient jdbc) {
        var hasUnicodeCtype =
                """
                select getdatabaseencoding() = 'UTF8' and datctype not in ('C', 'POSIX')
                from pg_database
                where datname = current_database()
                """;
        if (!isTrue(jdbc, hasUnicodeCtype) || !isTrue(jdbc, "select lower('É') = 'é'")) {
            throw new InvalidSettingException(
                    "The database has the locale C, or another encoding than UTF8. Searches would miss words with accents and Korean words",
                    "Create it with: create database NAME owner NAME template template0 encoding 'UTF8' locale_provider libc locale 'C.UTF-8'. With CloudNativePG, set localeCType and localeCollate to C.UTF-8 under bootstrap.initdb");
        }
    }

    private static boolean isTrue(JdbcClient jdbc, String query) {
        return jdbc.sql(query).query(Boolean.class).single();
    }
}
