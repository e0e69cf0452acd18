package com.winemall.settings.installation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test runs a JVM of its own. `CrashIT` tests a failed liveness probe.
class WatchdogTest {

    @TempDir private Path directory;

    @Test
    void a_dead_thread_ends_the_process_even_if_the_shutdown_hangs() throws Exception {
        assertThat(exitCodeOf(Scenario.HANGING_SHUTDOWN)).isEqualTo(Watchdog.EXIT_CODE);
        assertThat(log()).content(UTF_8).contains("relay failed", "process is broken");
    }

    @Test
    void a_thread_that_dies_during_an_ordinary_shutdown_is_only_logged() throws Exception {
        assertThat(exitCodeOf(Scenario.ORDINARY_SHUTDOWN)).isZero();
        assertThat(log()).content(UTF_8).contains("relay failed").doesNotContain("is broken");
    }

    @Test
    void a_process_that_has_not_started_the_watchdog_keeps_running() throws Exception {
        assertThat(exitCodeOf(Scenario.NOT_WATCHED)).isZero();
        assertThat(log()).content(UTF_8).contains("relay failed").doesNotContain("is broken");
    }

    private int exitCodeOf(Scenario scenario) throws Exception {
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Scenario.class.getName(),
                                scenario.name())
                        .redirectErrorStream(true)
                        .redirectOutput(log().toFile())
                        .start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(1))).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Path log() {
        return directory.resolve("log");
    }

    enum Scenario {
        HANGING_SHUTDOWN,
        ORDINARY_SHUTDOWN,
        NOT_WATCHED;

        public static void main(String[] arguments) {
            switch (valueOf(arguments[0])) {
                case HANGING_SHUTDOWN -> {
                    watchWithShutdownHook(() -> new Semaphore(0).acquireUninterruptibly());
                    killThread();
                }
                case ORDINARY_SHUTDOWN -> watchWithShutdownHook(Scenario::killThread);
                case NOT_WATCHED -> killThread();
            }
        }

        private static void watchWithShutdownHook(Runnable hook) {
            Watchdog.start(Stream::empty, Duration.ofSeconds(2));
            Runtime.getRuntime().addShutdownHook(new Thread(hook));
        }

        private static void killThread() {
            try {
                Thread.ofPlatform()
                        .uncaughtExceptionHandler(Watchdog::onThreadDeath)
                        .start(() -> {
                            throw new IllegalStateException("relay failed");
                        })
                        .join();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
