package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.command.ComponentStarter;
import com.winemall.local.components.Component;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A mall behind a load balancer, each of whose services runs either the previous release or the
/// present build. The first instance of a service has the former, and the second one the latter.
final class TwoVersions implements AutoCloseable {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path PREVIOUS_BUILD = PROJECT.resolve("target/previous-release");
    private static final Path DIRECTORY = Path.of("target/killed-mall").toAbsolutePath();

    private static final Settings SETTINGS =
            Settings.DEFAULT.withPaymentWindow(Duration.ofHours(1));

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
        starter.start(previous.services());
        register("gateway", previous("gateway"));
    }

    /// The description of the API that the previous release has published.
    static Path previousDescription() {
        return PREVIOUS_BUILD.resolve("docs/reference/openapi.yaml");
    }

    Component previous(String service) {
        return previous.instances(service, 1).getLast();
    }

    Component present(String service) {
        return present.instances(service, 2).getLast();
    }

    void start(Component instance) {
        starter.start(List.of(instance));
    }

    /// Sends the requests for a service to another instance, and stops the one that had them.
    void switchOver(String service, Component from, Component to) {
        register(service, to);
        from.stop();
    }

    /// The load balancer finds the gateways that are ready by itself.
    private void register(String service, Component instance) {
        if (instance.isGateway()) {
            eventually().until(() -> ReverseProxy.balancesTo(instance.ports().getFirst()));
        } else {
            present.register(service, List.of(instance));
        }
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
