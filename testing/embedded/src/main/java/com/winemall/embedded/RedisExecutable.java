package com.winemall.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redis.embedded.core.ExecutableProvider;

/// A Valkey or Redis executable that runs on this machine.
///
/// @param version the product and its version, such as `Valkey 9.1.0`
public record RedisExecutable(Path file, String version) {

    /// Valkey 7.2 calls itself only "Server".
    private static final Pattern VERSION =
            Pattern.compile("(Redis )?[Ss]erver v=((\\d+)\\.(\\d+)\\S*)");

    /// The bundled Redis is the oldest tested server. Every Valkey release is newer.
    private static final int MAJOR_MIN = 6;

    private static final int MINOR_MIN = 2;

    /// Returns the first `valkey-server` on the `PATH` that can run.
    public static Optional<RedisExecutable> installedValkey() {
        return installed("valkey-server", path());
    }

    static RedisExecutable preferred(Path binaries) throws IOException {
        return preferred(binaries, path());
    }

    /// Valkey comes first, because installations run it. An installed Redis is for machines that
    /// lack the libraries of the bundled one: Homebrew's OpenSSL 3 on a Mac with Apple's processor,
    /// and glibc 2.34 with `libssl.so.3` on Linux.
    ///
    /// @param binaries directory for the bundled server
    /// @param path the directories with installed programs, as in the variable `PATH`
    static RedisExecutable preferred(Path binaries, String path) throws IOException {
        var valkey = installed("valkey-server", path);
        if (valkey.isPresent()) {
            return valkey.get();
        }
        return probe(bundled(binaries))
                .or(() -> installed("redis-server", path))
                .orElseThrow(RedisNotInstalledException::new);
    }

    private static String path() {
        return System.getenv().getOrDefault("PATH", "");
    }

    private static Optional<RedisExecutable> installed(String name, String path) {
        return Stream.of(path.split(File.pathSeparator))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(Files::isExecutable)
                .map(RedisExecutable::probe)
                .filter(Optional::isPresent)
                .map(Optional::get)
                .findFirst();
    }

    private static Path bundled(Path binaries) throws IOException {
        var executable = binaries.resolve("redis-server");
        if (Files.notExists(executable)) {
            Files.createDirectories(binaries);
            // The library deletes its copy when this JVM ends.
            var unpacked = ExecutableProvider.newJarResourceProvider().get().toPath();
            Files.copy(unpacked, executable);
            if (!executable.toFile().setExecutable(true)) {
                throw new IOException(executable + " not made executable");
            }
        }
        return executable;
    }

    /// Returns nothing if the file cannot run or is too old.
    private static Optional<RedisExecutable> probe(Path file) {
        var version = VERSION.matcher(versionOutput(file));
        if (!version.find()) {
            return Optional.empty();
        }
        int major = Integer.parseInt(version.group(3));
        int minor = Integer.parseInt(version.group(4));
        if (major < MAJOR_MIN || (major == MAJOR_MIN && minor < MINOR_MIN)) {
            return Optional.empty();
        }
        var product = version.group(1) == null ? "Valkey " : "Redis ";
        return Optional.of(new RedisExecutable(file, product + version.group(2)));
    }

    private static String versionOutput(Path file) {
        var command =
                new ProcessBuilder(file.toString(), "--version").redirectError(Redirect.DISCARD);
        try (var output = command.start().getInputStream()) {
            return new String(output.readAllBytes(), UTF_8);
        } catch (IOException _) {
            // It is a program for another system.
            return "";
        }
    }
}
