package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A program on the `PATH`.
record InstalledProgram(Path file) {

    /// Skips the test if the program is missing.
    static InstalledProgram named(String name) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .map(InstalledProgram::new)
                .orElseGet(() -> abort("Install " + name + " to run this test"));
    }

    ProcessBuilder with(String... arguments) {
        var command = Stream.concat(Stream.of(file.toString()), Stream.of(arguments)).toList();
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /// Fails the test unless the program succeeds.
    ///
    /// @return its output
    String run(String... arguments) throws IOException {
        var process = with(arguments).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", file, output).isZero();
        return output;
    }
}
