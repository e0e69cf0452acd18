package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.command.ComponentStarter;
import com.winemall.local.command.ServiceScaler;
import com.winemall.local.components.Component;
import com.winemall.local.components.ComponentStopper;
import com.winemall.local.components.Components;
import com.winemall.local.components.Limits;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Probe;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// Starts the mall for the first test of this JVM that needs it, and stops it after the last. Such
/// tests are skipped if another process uses the mall's ports.
///
/// Tests tagged [#ONE_PROCESS] get all services in one process, others each service in its own.
/// `-Dmall.instances=2` starts two instances of each service.
final class MallExtension implements BeforeAllCallback, BeforeEachCallback {

    static final String ONE_PROCESS = "one-process";

    /// The mall's `winemall.shop.url`, which it inherits from the pom.
    static final String SHOP_URL =
            Objects.requireNonNullElse(System.getenv("WINEMALL_SHOP_URL"), "http://localhost:8080");

    /// Long enough for a machine that is three times slower than usual.
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// Number of instances of each service.
    static final int INSTANCES = Integer.getInteger("mall.instances", 1);

    static final PrintWriter OUT = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private Running running;
    private String admin;

    @Override
    public void beforeAll(ExtensionContext context) {
        running =
                context.getRoot()
                        .getStore(Namespace.create(MallExtension.class))
                        .computeIfAbsent(Running.class, _ -> new Running(), Running.class);
        running.serve(context.getTags().contains(ONE_PROCESS));
    }

    /// Starts the components that a failed test has left dead. Gets a new token for each test,
    /// because it may expire during the tests on a slow machine.
    @Override
    public void beforeEach(ExtensionContext context) {
        reopen();
    }

    /// Starts the components that do not run, and gets a new token.
    void reopen() {
        components().registerAll();
        starter().start(components().all());
        logIn();
    }

    /// Gets a new token for the administrator, which is valid for 15 minutes.
    void logIn() {
        admin =
                eventually()
                        .until(
                                () -> client().login(Administrator.EMAIL, Administrator.PASSWORD),
                                Objects::nonNull);
    }

    MallHome home() {
        return running.home;
    }

    Components components() {
        return running.components;
    }

    Component component(String name) {
        return components().find(name).orElseThrow();
    }

    ComponentStarter starter() {
        return new ComponentStarter(home(), OUT);
    }

    ServiceScaler scaling() {
        return new ServiceScaler(home(), components(), OUT);
    }

    MallClient client() {
        return running.client;
    }

    String admin() {
        return admin;
    }

    CustomerFactory customers() {
        return new CustomerFactory(Ports.STANDARD, admin);
    }

    /// The failed checks of the shop's audit.
    List<String> brokenRules() {
        return client().get("/api/audit", admin).brokenRules().stream()
                .map(Object::toString)
                .toList();
    }

    void assertAuditHolds() {
        eventually().untilAsserted(() -> assertThat(brokenRules()).isEmpty());
    }

    /// Skips the test if another process uses a port of these components.
    static void assumeFreePorts(Components components) {
        for (var component : components.all()) {
            for (int port : component.ports()) {
                assumeTrue(
                        Probe.isFree(port),
                        "port " + port + " of " + component.name() + " is taken");
            }
        }
    }

    static ConditionFactory eventually() {
        return eventually(TIMEOUT);
    }

    /// Also retries after error responses: a component that was just started may still have to
    /// reconnect to another one.
    static ConditionFactory eventually(Duration timeout) {
        return await().atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsMatching(e ->
                        e instanceof UnexpectedResponseException
                                || e instanceof UncheckedIOException);
    }

    private static final class Running implements AutoCloseable {

        private final MallHome home;
        private final MallClient client;
        private Components components;

        Running() {
            var project =
                    Path.of(System.getProperty("basedir", ""))
                            .toAbsolutePath()
                            .getParent()
                            .getParent();
            home = new MallHome(project, project.resolve("testing/whole-shop/target/killed-mall"));
            client = new MallClient(Ports.STANDARD.address(Port.GATEWAY));
            home.deleteData();
            components = components(false);
            assumeFreePorts(components);
        }

        /// Restarts the services in one process, or each in its own, if necessary.
        void serve(boolean oneProcess) {
            if (oneProcess == components.areSeparate()) {
                ComponentStopper.stopServices(components);
                components = components(oneProcess);
            }
            components.registerAll();
            new ComponentStarter(home, OUT).start(components.all());
        }

        private Components components(boolean oneProcess) {
            var settings = settings(oneProcess);
            settings.save(home);
            return new Components(home, settings, false);
        }

        private static Settings settings(boolean oneProcess) {
            var defaults =
                    Settings.DEFAULT.withLimits(Limits.WIDE).withPaymentWindow(Duration.ofHours(1));
            if (oneProcess) {
                return defaults.withOneProcess(true);
            }
            for (var service : Components.scalable()) {
                defaults = defaults.withInstances(service, INSTANCES);
            }
            return defaults;
        }

        @Override
        public void close() {
            ComponentStopper.stopAll(components);
        }
    }
}
