package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.command.Mall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// The command `mall` of a checkout.
///
/// @param directory the directory in which that mall keeps its files
/// @param program the words before each command
record MallScript(Path checkout, Path directory, List<String> program) {

    /// The mall in the checkout's default directory.
    static MallScript of(Path checkout) {
        var script = checkout.resolve("mall").toString();
        return new MallScript(checkout, checkout.resolve(".winemall"), List.of(script));
    }

    /// The same mall, run by the build under test. Its script is bypassed, because that rebuilds
    /// outdated jars, which this JVM has open.
    MallScript runByThisBuild(Path project) {
        return new MallScript(
                project,
                directory,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Dwinemall.project=" + project,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Mall.class.getName(),
                        "--data",
                        directory.toString()));
    }

    /// A test starts each version only once, so start caches would only slow it down.
    void up(String... arguments) throws IOException {
        run(Stream.concat(Stream.of("up"), Stream.of(arguments)).toArray(String[]::new));
        stopMakingStartCaches(directory);
    }

    void run(String... arguments) throws IOException {
        var command = Stream.concat(program.stream(), Stream.of(arguments)).toList();
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        // The pom's settings are for the other tests, and an earlier version may reject them.
        builder.environment().keySet().removeIf(it -> it.matches("(WINEMALL|OTEL|LOGGING)_.*"));
        builder.environment().put("WINEMALL_SHOP_URL", "http://localhost:8080");
        var process = builder.start();
        var output = process.inputReader().lines().peek(MallExtension.OUT::println).toList();
        assertThat(process.onExit().join().exitValue())
                .as("mall %s:%n%s", String.join(" ", arguments), String.join("\n", output))
                .isZero();
    }

    /// These processes outlive the mall, and would write to its directory while that is deleted.
    static void stopMakingStartCaches(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory.resolve("run"), "start-cache-*.json")) {
            for (var file : files) {
                ProcessHandle.of(JsonMapper.shared().readTree(file).get("pid").asLong())
                        .filter(it ->
                                it.info().commandLine().orElse("").contains(directory.toString()))
                        .ifPresent(shell -> {
                            shell.descendants().forEach(ProcessHandle::destroyForcibly);
                            shell.onExit().join();
                        });
            }
        }
    }
}
