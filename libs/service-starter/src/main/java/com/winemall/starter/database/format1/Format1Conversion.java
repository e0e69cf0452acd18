package com.winemall.starter.database.format1;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.database.format1.Format1Folder.Script;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Converts a database of format 1 in one transaction: it moves the old tables aside, creates the
/// baseline schema, copies the rows and drops the old tables. Other databases are left alone.
///
/// A service cannot see the other databases. If one of them has work in flight, only version 1.2.0
/// can finish it, and that needs all databases unconverted. The upgrade therefore has two phases:
/// every service checks its database, and they convert only after a confirmation.
///
/// @param isConfirmed whether all databases have passed the first phase
public record Format1Conversion(boolean isConfirmed) implements Consumer<List<Flyway>> {

    private static final Logger log = LoggerFactory.getLogger(Format1Conversion.class);

    /// A large shop converts for longer than any timeout, and other instances wait at the lock.
    private static final String BEGIN =
            """
            set local statement_timeout = 0;
            set local lock_timeout = 0;
            set local transaction_timeout = 0;
            set local idle_in_transaction_session_timeout = 0;
            select pg_advisory_xact_lock(hashtextextended('format_1', 0))
            """;

    /// Pending constraint checks would prevent the drop. Later migrations need the statistics.
    private static final String END =
            "set constraints all immediate; drop schema format_1 cascade; analyze";

    /// @param schemas the migrations of the starter, of the other libraries and of the service
    /// @throws InvalidSettingException if the database cannot be converted yet
    @Override
    public void accept(List<Flyway> schemas) {
        var pool = schemas.getFirst().getConfiguration().getDataSource();
        if (!new Format1Database(new JdbcTemplate(pool)).exists()) {
            return;
        }
        var folders = schemas.stream().map(Format1Folder::new).toList();
        try (var connection = pool.getConnection()) {
            // The pool restores the socket timeout by itself.
            connection.setNetworkTimeout(Runnable::run, 0);
            var session = new SingleConnectionDataSource(connection, true);
            new TransactionTemplate(new JdbcTransactionManager(session))
                    .executeWithoutResult(_ -> convertOnce(new JdbcTemplate(session), folders));
        } catch (SQLException e) {
            throw new DataAccessResourceFailureException("database not converted", e);
        }
    }

    private void convertOnce(JdbcTemplate jdbc, List<Format1Folder> folders) {
        jdbc.execute(BEGIN);
        var database = new Format1Database(jdbc);
        if (!database.exists()) {
            return;
        }
        database.requireConvertible(folders);
        if (!isConfirmed) {
            throw new UnconfirmedConversionException(database.name());
        }
        log.atInfo().addKeyValue("database", database.name()).log("converting from format 1");
        run(jdbc, Script.of(new ClassPathResource("db/format-1-starter/set-aside.sql")));
        folders.forEach(folder -> createBaseline(jdbc, folder));
        folders.forEach(folder -> folder.copyScripts().forEach(script -> run(jdbc, script)));
        jdbc.execute(END);
    }

    /// Leaves the history as it is after the first migration of a new database.
    private static void createBaseline(JdbcTemplate jdbc, Format1Folder folder) {
        var baseline = folder.baseline();
        run(jdbc, folder.migration(baseline));
        jdbc.update(
                "delete from %s where version not in ('0', '1')".formatted(folder.historyTable()));
        jdbc.update(
                "update %s set checksum = ? where version = '1'".formatted(folder.historyTable()),
                baseline.getResolvedChecksum());
    }

    /// An error names the script instead of quoting it.
    private static void run(JdbcTemplate jdbc, Script script) {
        jdbc.execute((Connection connection) -> {
            try (var statement = connection.createStatement()) {
                return statement.execute(script.text());
            } catch (SQLException e) {
                throw new IllegalStateException(
                        script.name() + " has failed, so the database keeps format 1", e);
            }
        });
    }
}
