package com.winemall.starter.database.format1;

import com.winemall.settings.installation.InvalidSettingException;
import org.springframework.boot.ExitCodeGenerator;

/// Stops a service whose database can be converted. Scripts tell it from a rejection by the exit
/// code.
final class UnconfirmedConversionException extends RuntimeException implements ExitCodeGenerator {

    private static final long serialVersionUID = 1;

    UnconfirmedConversionException(String database) {
        super(
                new InvalidSettingException(
                        "The database %s of version 1.2.0 is ready to be converted. Nothing was changed"
                                .formatted(database),
                        "When all six services report this, take a backup, empty Kafka and Redis, and set winemall.conversion-confirmed=true. See docs/operations/upgrade-notes.md"));
    }

    @Override
    public int getExitCode() {
        return 3;
    }
}
