package com.winemall.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisServerTest {

    private static final int RUNS = 0;

    /// The exit code of a program whose libraries the dynamic linker has not found.
    private static final int LACKS_A_LIBRARY = 127;

    @TempDir Path binaries;
    @TempDir Path first;
    @TempDir Path second;

    @Test
    void the_bundled_server_is_used_where_it_can_run() throws IOException {
        var bundled = program(binaries, "redis-server", RUNS);
        program(first, "valkey-server", RUNS);

        assertThat(RedisServer.program(binaries, path())).isEqualTo(bundled);
    }

    @Test
    void otherwise_the_first_installed_server_that_can_run_is_used() throws IOException {
        program(binaries, "redis-server", LACKS_A_LIBRARY);
        program(first, "valkey-server", LACKS_A_LIBRARY);
        var installed = program(second, "redis-server", RUNS);

        assertThat(RedisServer.program(binaries, path())).isEqualTo(installed);
    }

    @Test
    void without_any_server_the_failure_says_what_to_install() throws IOException {
        program(binaries, "redis-server", LACKS_A_LIBRARY);

        assertThatThrownBy(() -> RedisServer.program(binaries, path()))
                .isInstanceOf(RedisNotInstalledException.class)
                .hasMessageContaining("brew install valkey");
    }

    private String path() {
        return first + File.pathSeparator + second;
    }

    private static Path program(Path directory, String name, int exitCode) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\nexit " + exitCode + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
