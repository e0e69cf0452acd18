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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisExecutableTest {

    private static final String BUNDLED = "echo Redis server v=6.2.11 sha=00000000:0";

    /// The exit code of a program whose libraries the dynamic linker has not found.
    private static final String LACKS_A_LIBRARY = "exit 127";

    @TempDir Path binaries;
    @TempDir Path first;
    @TempDir Path second;

    @ParameterizedTest
    @CsvSource({"Valkey server v=9.1.0, Valkey 9.1.0", "Server v=7.2.5, Valkey 7.2.5"})
    void an_installed_valkey_is_preferred(String output, String version) throws IOException {
        executable(binaries, "redis-server", BUNDLED);
        executable(first, "valkey-server", LACKS_A_LIBRARY);
        var valkey = executable(second, "valkey-server", "echo " + output + " sha=00000000:0");

        assertThat(preferred()).isEqualTo(new RedisExecutable(valkey, version));
    }

    @Test
    void without_valkey_the_bundled_server_is_used() throws IOException {
        var bundled = executable(binaries, "redis-server", BUNDLED);
        executable(first, "redis-server", "echo Redis server v=8.0.2");

        assertThat(preferred()).isEqualTo(new RedisExecutable(bundled, "Redis 6.2.11"));
    }

    @Test
    void if_that_cannot_run_an_installed_redis_is_used_unless_it_is_too_old() throws IOException {
        executable(binaries, "redis-server", LACKS_A_LIBRARY);
        executable(first, "redis-server", "echo Redis server v=6.0.16");
        var installed = executable(second, "redis-server", "echo Redis server v=7.0.15");

        assertThat(preferred()).isEqualTo(new RedisExecutable(installed, "Redis 7.0.15"));
    }

    @Test
    void without_any_server_the_failure_says_what_to_install() throws IOException {
        executable(binaries, "redis-server", LACKS_A_LIBRARY);

        assertThatThrownBy(this::preferred)
                .isInstanceOf(RedisNotInstalledException.class)
                .hasMessageContaining("brew install valkey");
    }

    private RedisExecutable preferred() throws IOException {
        return RedisExecutable.preferred(binaries, first + File.pathSeparator + second);
    }

    private static Path executable(Path directory, String name, String script) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
