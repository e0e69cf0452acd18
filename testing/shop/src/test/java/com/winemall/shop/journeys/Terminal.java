package com.winemall.shop.journeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A Bash session, for the commands of the documentation.
final class Terminal {

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;

    private Terminal(Path directory) {
        this.directory = directory;
    }

    /// Skips the test if one of the programs is missing.
    static Terminal withCurlAndJq(Path directory) throws IOException, InterruptedException {
        var terminal = new Terminal(directory);
        assumeTrue(
                terminal.run("command -v curl && command -v jq || echo missing").endsWith("jq\n"),
                "Install curl and jq to run this test");
        return terminal;
    }

    /// Variables and functions carry over to the next call, as they do in a terminal.
    String run(String commands) throws IOException, InterruptedException {
        var script =
                """
                touch session; source ./session; set -ae
                %s
                { export -p; declare -f; } > session
                """
                        .formatted(commands);
        var file = directory.resolve("output");
        var process =
                new ProcessBuilder("bash", "-c", script)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(file.toFile())
                        .start();
        try {
            assertThat(process.waitFor(STEP_TIMEOUT)).as("%s has ended", commands).isTrue();
        } finally {
            process.destroy();
        }
        var output = Files.readString(file);
        assertThat(process.exitValue()).as("%s%n%s", commands, output).isZero();
        return output;
    }
}
