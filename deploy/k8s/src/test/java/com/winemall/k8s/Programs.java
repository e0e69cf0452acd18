package com.winemall.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs outside programs in this module's directory.
final class Programs {

    private Programs() {}

    /// Skips the test if one of the programs is missing.
    static void assumeInstalled(String... programs) {
        for (var program : programs) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(File.pathSeparator))
                            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                    "Install " + program + " first");
        }
    }

    /// Returns the standard output. Skips the test if the program is missing and is no script of
    /// ours.
    ///
    /// @throws IllegalStateException with all that the program has printed, if it fails
    static String output(List<String> command) {
        if (!command.getFirst().contains("/")) {
            assumeInstalled(command.getFirst());
        }
        try {
            var errors = Files.createTempFile("errors", ".log");
            try {
                var process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
                var output = new String(process.getInputStream().readAllBytes(), UTF_8);
                if (process.onExit().join().exitValue() != 0) {
                    throw new IllegalStateException(Files.readString(errors) + output);
                }
                return output;
            } finally {
                Files.delete(errors);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
