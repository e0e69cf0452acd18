package com.winemall.local.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// A component's log since it was started.
///
/// @param offset the bytes that earlier runs have written to the file
public record StartLog(Path file, long offset) {

    /// Spring Boot writes this report if it knows why a start has failed.
    private static final Pattern REPORT =
            Pattern.compile("\nDescription:\\s+(.+)\\s+Action:\\s+(.+)");

    public static StartLog fromNowOn(Path file) {
        return new StartLog(file, file.toFile().length());
    }

    /// Returns the cause of the failure and its remedy, each in a new line, or an empty text.
    public String explanation() {
        if (file.toFile().length() <= offset) {
            return "";
        }
        try (var log = Files.newInputStream(file)) {
            log.skipNBytes(offset);
            var report = REPORT.matcher(new String(log.readAllBytes(), UTF_8));
            return report.find() ? "\n  " + report.group(1) + "\n  " + report.group(2) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
