package com.winemall.wholeshop.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.embedded.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The containers of `deploy/compose`, with a project name, ports and secrets of their own, so that
/// they can run beside others.
final class ComposedMall {

    static final String ADMIN_EMAIL = "admin@composed.example";

    /// Runs each service in its own container.
    static final String SEPARATE = "compose.yaml";

    /// Runs all services in one container.
    static final String ONE_PROCESS = "small.yaml";

    private static final String PROJECT = "winemall-it";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final Path secrets;
    private final Map<String, String> settings;
    private final int gatewayPort = FreePorts.next();
    private final int mailboxPort = FreePorts.next();
    private final int supplierPort = FreePorts.next();
    private final int paymentsPort = FreePorts.next();
    private String file = SEPARATE;

    private ComposedMall(Path directory, Path secrets) {
        this.directory = directory;
        this.secrets = secrets;
        this.settings =
                Map.of(
                        "WINEMALL_GATEWAY_AT",
                        "127.0.0.1:" + gatewayPort,
                        "WINEMALL_MAILBOX_AT",
                        "127.0.0.1:" + mailboxPort,
                        "WINEMALL_SUPPLIER_AT",
                        "127.0.0.1:" + supplierPort,
                        "WINEMALL_PAYMENTS_AT",
                        "127.0.0.1:" + paymentsPort,
                        "WINEMALL_ENV_FILE",
                        secrets.toString(),
                        "WINEMALL_BACKUP_DIRECTORY",
                        secrets.resolveSibling("composed-backups").toString());
    }

    /// Skips the test without `-Pcontainers`, without a container engine, or if an image is
    /// missing.
    static ComposedMall prepare(Duration paymentWindow) {
        assumeEngine();
        var directory = project().resolve("deploy/compose");
        var secrets = project().resolve("testing/whole-shop/target/composed-mall.env");
        try {
            Files.deleteIfExists(secrets);
            run(
                    Map.of("WINEMALL_ENV_FILE", secrets.toString()),
                    directory.resolve("make-env").toString(),
                    ADMIN_EMAIL);
            Files.write(
                    secrets,
                    List.of(
                            Files.readString(directory.resolve("simulators.env")),
                            "SPRING_PROFILES_ACTIVE=wide-limits",
                            "WINEMALL_RESTOCK_SUBSCRIBEOUTOFSTOCK=true",
                            "WINEMALL_ORDERS_PAYMENTWINDOW=" + paymentWindow),
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        var mall = new ComposedMall(directory, secrets);
        mall.compose("build", "postgres");
        for (var image : mall.compose("config", "--images").lines().sorted().distinct().toList()) {
            assumeTrue(
                    succeeds("docker", "image", "inspect", image),
                    "there is no image " + image + " here; deploy/images/build makes the mall's");
        }
        mall.downWithVolumes();
        return mall;
    }

    /// Skips the test without `-Pcontainers`, or without a container engine.
    static void assumeEngine() {
        assumeTrue(
                "containers".equals(System.getProperty("winemall.test.backends")),
                "Run with -Pcontainers to test with containers");
        assumeTrue(succeeds("docker", "version"), "no Docker engine is running");
        assumeTrue(succeeds("docker", "compose", "version"), "docker has no compose");
    }

    /// Starts the containers of this file with the existing volumes, and removes all others.
    void use(String other) {
        if (!file.equals(other)) {
            down();
            file = other;
            up();
        }
    }

    /// Returns when all containers are healthy.
    void up() {
        compose("up", "--wait", "--wait-timeout", Long.toString(TIMEOUT.toSeconds()));
    }

    void down() {
        compose("down");
    }

    void downWithVolumes() {
        compose("down");
        // They belong to PostgreSQL's user, and the next databases could not use them.
        compose(
                "run",
                "--rm",
                "--no-deps",
                "--entrypoint=find",
                "postgres",
                "/backups",
                "-mindepth",
                "1",
                "-delete");
        compose("down", "--volumes");
    }

    /// Like `kill -9`.
    void kill(String service) {
        compose("kill", service);
    }

    URI gateway() {
        return at(gatewayPort);
    }

    URI mailbox() {
        return at(mailboxPort);
    }

    URI payments() {
        return at(paymentsPort);
    }

    String adminPassword() {
        try {
            return Files.readAllLines(secrets).stream()
                    .filter(line -> line.startsWith("WINEMALL_ADMIN_PASSWORD="))
                    .map(line -> line.substring(line.indexOf('=') + 1))
                    .findAny()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String compose(String... arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "docker",
                                "compose",
                                "--project-name",
                                PROJECT,
                                "--project-directory",
                                directory.toString(),
                                "--file",
                                directory.resolve(file).toString(),
                                "--env-file",
                                secrets.toString()));
        command.addAll(List.of(arguments));
        return run(settings, command.toArray(String[]::new));
    }

    private static URI at(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    static Path project() {
        return Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent().getParent();
    }

    static boolean succeeds(String... command) {
        try {
            return run(new ProcessBuilder(command)).exitCode() == 0;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /// @return the output
    static String run(Map<String, String> settings, String... command) {
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(settings);
        var result = run(builder);
        assertThat(result.exitCode())
                .as(String.join(" ", command) + "\n" + result.output())
                .isZero();
        return result.output();
    }

    private static Result run(ProcessBuilder builder) {
        try {
            var process =
                    builder.redirectError(ProcessBuilder.Redirect.INHERIT)
                            .redirectInput(
                                    ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                            .start();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new Result(process.waitFor(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private record Result(int exitCode, String output) {}
}
