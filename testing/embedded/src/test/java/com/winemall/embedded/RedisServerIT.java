package com.winemall.embedded;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A skipped test fails `.ci/run` when `CI=true`, so CI cannot fall back to Redis unnoticed.
class RedisServerIT {

    @TempDir Path directory;

    private final int port = FreePorts.next();

    @Test
    void the_server_is_the_installed_valkey() throws IOException {
        var version = valkey().version();

        try (var server = start()) {
            assertThat(server.version()).isEqualTo(version);
            assertThat(execute("INFO server"))
                    .contains(version.replace("Valkey ", "valkey_version:"));
            assertThat(RedisServer.lastVersion(data())).contains(version);
        }
    }

    @Test
    void a_restart_keeps_the_data() throws IOException {
        try (var _ = start()) {
            assertThat(execute("SET bottle Opus")).isEqualTo("+OK\r\n");
        }

        try (var _ = start()) {
            assertThat(execute("GET bottle")).isEqualTo("$4\r\nOpus\r\n");
        }
    }

    @Test
    void a_server_starts_empty_after_another_one_and_never_with_its_own_stale_data()
            throws IOException {
        var valkey = valkey();
        var bundled = RedisExecutable.preferred(directory, "");

        for (var executable : List.of(bundled, valkey, bundled, valkey)) {
            try (var _ = RedisServer.start(executable, data(), port, log())) {
                assertThat(execute("INCR starts")).as(executable.version()).isEqualTo(":1\r\n");
            }
        }

        assertThat(log()).content().contains(valkey.version() + " starts empty");
    }

    private static RedisExecutable valkey() {
        var valkey = RedisExecutable.installedValkey();
        assumeTrue(valkey.isPresent(), "Install valkey-server");
        return valkey.orElseThrow();
    }

    private RedisServer start() {
        return RedisServer.start(directory, data(), port, log());
    }

    private Path data() {
        return directory.resolve("data");
    }

    private Path log() {
        return directory.resolve("redis.log");
    }

    private String execute(String command) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(US_ASCII));
            var replies = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            return replies.substring(0, replies.lastIndexOf("+OK\r\n"));
        }
    }
}
