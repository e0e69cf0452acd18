package com.winemall.simulators.format1;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/// Converts the files that the simulators of version 1.2.0 have written. It can be repeated.
public final class Format1Files {

    private static final String RENAME_IN_PAYMENTS =
            """
            update %s set document = replace(replace(replace(document,
                '"aftermath":', '"postCapture":'),
                '"refusal":', '"rejection":'),
                '"REFUND_REFUSED"', '"REFUND_REJECTED"')
            """;

    private Format1Files() {}

    /// The supplier's file is renamed last, so its old name marks an unfinished conversion.
    public static void convert(Path data) throws IOException, SQLException {
        var factory = data.resolve("factory.db");
        if (Files.notExists(factory)) {
            return;
        }
        var payments = data.resolve("payments.db");
        if (Files.exists(payments)) {
            execute(payments, RENAME_IN_PAYMENTS.formatted("payment_intent"));
            execute(payments, RENAME_IN_PAYMENTS.formatted("payment_call"));
        }
        // This moves the write-ahead log into the file.
        execute(factory, "pragma journal_mode = delete");
        for (var log : List.of("supplier.db-wal", "supplier.db-shm")) {
            Files.deleteIfExists(data.resolve(log));
        }
        Files.move(factory, data.resolve("supplier.db"), REPLACE_EXISTING);
    }

    private static void execute(Path file, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
