package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.command.ComponentStarter;
import com.winemall.local.components.Component;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.Limits;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A mall behind a load balancer, which runs the previous release and then the present build.
final class TwoVersions implements AutoCloseable {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path PREVIOUS_BUILD = PROJECT.resolve("target/previous-release");
    private static final Path DIRECTORY = Path.of("target/killed-mall").toAbsolutePath();

    private static final Settings SETTINGS =
            Settings.DEFAULT.withLimits(Limits.WIDE).withPaymentWindow(Duration.ofHours(1));

    private final MallHome home = new MallHome(PROJECT, DIRECTORY);
    private final Components present = new Components(home, SETTINGS, false);
    private final Components previous =
            new Components(new MallHome(PROJECT, PREVIOUS_BUILD, DIRECTORY), SETTINGS, false);
    private final ComponentStarter starter = new ComponentStarter(home, OUT);

    /// Starts the previous release with empty databases.
    void startPrevious() {
        assumeTrue(
                Files.exists(PREVIOUS_BUILD.resolve("built")),
                "Run testing/release/build-previous first");
        MallExtension.assumeFreePorts(previous);
        home.deleteData();
        MallHome.deleteRecursively(home.logs());
        previous.registerAll();
        starter.start(present.infrastructure());
        start(previous);
    }

    /// The description of the API that the previous release has published.
    static Path previousDescription() {
        return PREVIOUS_BUILD.resolve("docs/reference/openapi.yaml");
    }

    /// Returns a further instance of the previous release, which does not run.
    Component previous(String service) {
        return previous.instances(service, 2).getLast();
    }

    /// Returns a further instance of the present build, which does not run.
    Component present(String service) {
        return present.instances(service, 2).getLast();
    }

    void start(Component instance) {
        starter.start(List.of(instance));
    }

    /// Stops all services, and then starts the present build.
    void upgrade() {
        ComponentStopper.stopServices(previous);
        start(present);
    }

    /// The load balancer finds the gateway by itself.
    private void start(Components version) {
        starter.start(version.services());
        int port = version.gateways().getFirst().ports().getFirst();
        eventually().until(() -> ReverseProxy.balancesTo(port));
    }

    /// The errors that the instances of both versions have logged.
    List<String> loggedErrors() throws IOException {
        List<String> errors = new ArrayList<>();
        try (var logs = Files.newDirectoryStream(home.logs(), "*{service,orchestrator,gateway}*")) {
            for (var log : logs) {
                errors.addAll(
                        Files.readAllLines(log).stream()
                                .filter(line -> line.contains("\"level\":\"ERROR\""))
                                .toList());
            }
        }
        return errors;
    }

    @Override
    public void close() {
        ComponentStopper.stopAll(present);
    }
}
