package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.local.client.Addresses;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.command.PartStarter;
import com.winemall.local.command.PartStopper;
import com.winemall.local.command.ServiceScaler;
import com.winemall.local.parts.MallHome;
import com.winemall.local.parts.Part;
import com.winemall.local.parts.Parts;
import com.winemall.local.parts.Probe;
import com.winemall.local.parts.Settings;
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
/// tests are skipped if another program uses the mall's ports.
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

    /// Starts the parts that a failed test has left dead. Gets a new token for each test, because
    /// it may expire during the tests on a slow machine.
    @Override
    public void beforeEach(ExtensionContext context) {
        reopen();
    }

    /// Starts the parts that do not run, and gets a new token.
    void reopen() {
        parts().registerAll();
        starter().start(parts().all());
        logIn();
    }

    /// Gets a new token for the administrator, which is valid for 15 minutes.
    void logIn() {
        admin =
                eventually()
                        .until(
                                () ->
                                        client().login(
                                                        Addresses.ADMIN_EMAIL,
                                                        Addresses.ADMIN_PASSWORD),
                                Objects::nonNull);
    }

    MallHome home() {
        return running.home;
    }

    Parts parts() {
        return running.parts;
    }

    Part part(String name) {
        return parts().find(name).orElseThrow();
    }

    PartStarter starter() {
        return new PartStarter(home(), OUT);
    }

    ServiceScaler scaling() {
        return new ServiceScaler(home(), parts(), OUT);
    }

    MallClient client() {
        return running.client;
    }

    String admin() {
        return admin;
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

    /// Skips the test if another program uses a port of these parts.
    static void assumeFreePorts(Parts parts) {
        for (var part : parts.all()) {
            for (int port : part.ports()) {
                assumeTrue(Probe.isFree(port), "port " + port + " of " + part.name() + " is taken");
            }
        }
    }

    static ConditionFactory eventually() {
        return eventually(TIMEOUT);
    }

    /// Also retries after error responses: a part that was just started may still have to reconnect
    /// to another one.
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
        private Parts parts;

        Running() {
            var project =
                    Path.of(System.getProperty("basedir", ""))
                            .toAbsolutePath()
                            .getParent()
                            .getParent();
            home = new MallHome(project, project.resolve("testing/whole-shop/target/killed-mall"));
            client = new MallClient(Addresses.gateway(settings(false)));
            home.deleteData();
            parts = parts(false);
            assumeFreePorts(parts);
        }

        /// Restarts the services in one process, or each in its own, if necessary.
        void serve(boolean oneProcess) {
            if (oneProcess == parts.areSeparate()) {
                PartStopper.stopServices(parts);
                parts = parts(oneProcess);
            }
            parts.registerAll();
            new PartStarter(home, OUT).start(parts.all());
        }

        private Parts parts(boolean oneProcess) {
            var settings = settings(oneProcess);
            settings.save(home);
            return new Parts(home, settings, false);
        }

        private static Settings settings(boolean oneProcess) {
            var usual = Settings.DEFAULT.withPaymentWindow(Duration.ofHours(1));
            if (oneProcess) {
                return usual.withOneProcess(true);
            }
            for (var service : Parts.scalable()) {
                usual = usual.withInstances(service, INSTANCES);
            }
            return usual;
        }

        @Override
        public void close() {
            PartStopper.stopAll(parts);
        }
    }
}
