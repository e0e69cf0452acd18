package com.winemall.order.event;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs the program with which customers check the admission log of an event.
final class LogVerifier {

    private static final Path PROGRAM = Path.of("..", "docs", "VerifyAdmissions.java");
    private static final long TIMEOUT_SECONDS = 60;

    private final Path directory;

    LogVerifier(Path directory) {
        this.directory = directory;
    }

    /// A forged log with valid hashes.
    static String linked(String event, List<String> lines) {
        var log = new StringBuilder();
        var previous = event;
        for (var line : lines) {
            previous = line.replaceFirst("(?<=\"previous\":\")[^\"]*", sha256(previous));
            log.append(previous).append('\n');
        }
        return log.toString();
    }

    private static String sha256(String text) {
        try {
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// @return the output, errors included
    String verify(String event, String log, String receipt, String keys) {
        try {
            var admissions = Files.writeString(directory.resolve("admissions.ndjson"), log);
            var published = Files.writeString(directory.resolve("keys.json"), keys);
            var process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    PROGRAM.toString(),
                                    event,
                                    admissions.toString(),
                                    receipt,
                                    published.toString())
                            .redirectErrorStream(true)
                            .start();
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the program does not end");
            }
            return output;
        } catch (IOException e) {
            throw new IllegalStateException("the program cannot be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the program was not waited for", e);
        }
    }
}
