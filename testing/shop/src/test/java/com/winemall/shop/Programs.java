package com.winemall.shop;

import com.winemall.allinone.ServiceLauncher;
import com.winemall.embedded.FreePorts;
import com.winemall.simulators.SimulatorsApplication;
import com.winemall.starter.clients.ShopService;
import com.winemall.test.Backends;
import com.winemall.test.RunningClock;
import com.winemall.test.TestClock;
import com.winemall.user.password.CheapHashingCosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.FileSystemUtils;

/// Runs the seven services and the simulators of their providers in this JVM, with the settings of
/// the local mall. They use free ports, the [Backends] and the [RunningClock].
final class Programs implements AutoCloseable {

    private static final List<String> SIMULATORS =
            List.of("mailbox", "supplier", "payments", "beacon");

    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Path data = temporaryDirectory();
    private final List<ConfigurableApplicationContext> simulators;
    private final List<ApplicationContext> contexts = new CopyOnWriteArrayList<>();
    private final ServiceLauncher services;

    /// Returns when all applications have started.
    ///
    /// @throws IllegalStateException if a service does not start
    Programs() {
        ServiceLauncher.prepareJvm();
        // The servers and the simulators start at the same time, because each takes seconds.
        var kafka = CompletableFuture.supplyAsync(Backends.get()::kafkaServers);
        var redis = CompletableFuture.supplyAsync(Backends.get()::redisPort);
        simulators = SIMULATORS.stream().map(this::startSimulator).toList();
        services =
                new ServiceLauncher(
                        serviceArguments(kafka.join(), redis.join()), this::prepareService);
        startServices();
    }

    /// @param program `gateway`, another service or a simulator
    URI address(String program) {
        return URI.create("http://127.0.0.1:" + port(program));
    }

    /// The address in browsers and emails. Passkeys do not work with an IP address.
    URI shopUrl() {
        return URI.create("http://localhost:" + port("gateway"));
    }

    Map<String, ApplicationContext> services() {
        Map<String, ApplicationContext> byName = new TreeMap<>();
        contexts.forEach(it ->
                byName.put(it.getEnvironment().getRequiredProperty("spring.application.name"), it));
        byName.remove("gateway");
        return byName;
    }

    Caches caches() {
        return new Caches(contexts);
    }

    @Override
    public void close() {
        services.stop();
        simulators.forEach(ConfigurableApplicationContext::close);
        FileSystemUtils.deleteRecursively(data.toFile());
    }

    private int port(String program) {
        return ports.computeIfAbsent(program, _ -> FreePorts.next());
    }

    private void prepareService(GenericApplicationContext context) {
        context.registerBean(RunningClock.class);
        context.registerBean(FailingWine.class);
        context.registerBean(CheapHashingCosts.class);
        contexts.add(context);
    }

    private void startServices() {
        try {
            services.start();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the shop started", e);
        }
        var failed = services.failed();
        if (!failed.isEmpty()) {
            close();
            throw new IllegalStateException(failed + " did not start; the log says why");
        }
    }

    private String[] serviceArguments(String kafka, int redis) {
        List<String> arguments = new ArrayList<>();
        arguments.add("spring.profiles.active=local,wide-limits");
        arguments.add("server.address=127.0.0.1");
        arguments.add("winemall.web.drain=0s");
        arguments.add("winemall.shop.url=" + shopUrl());
        // An audit at the moment of an advance would report the rows that it has just made overdue.
        arguments.add("winemall.audit.schedule.interval=0s");
        // As in production. The local mall's day costs each audit 144 calls to the provider.
        arguments.add("winemall.payments.reconciliation.audit-window=1h");

        arguments.add("spring.datasource.username=postgres");
        arguments.add("spring.datasource.password=postgres");
        arguments.add("winemall.kafka.servers=" + kafka);
        arguments.add("spring.kafka.admin.operation-timeout=30s");
        arguments.add("spring.data.redis.port=" + redis);

        arguments.add("winemall.email.ses.endpoint=" + address("mailbox"));
        arguments.add("winemall.email.feedback.endpoint=" + address("mailbox"));
        arguments.add("winemall.replenishment.supplier.url=" + address("supplier"));
        arguments.add("winemall.payments.provider.url=" + address("payments"));
        arguments.add("winemall.beacon.relays=" + address("beacon"));

        arguments.add("gateway:server.port=" + port("gateway"));
        arguments.add("gateway:winemall.metrics.port=0");
        // Browser tests serve stand-ins for the scripts of these providers.
        arguments.add(
                "gateway:winemall.frontend.payment-origins=https://cdn.portone.io,https://js.stripe.com");
        for (var service : Stream.of(ShopService.values()).map(ShopService::id).toList()) {
            arguments.add("winemall.services." + service + ".address=" + address(service));
            arguments.add(service + ":server.port=" + port(service));
            arguments.add(service + ":spring.datasource.url=" + Backends.get().freshDatabase());
        }
        return options(arguments.stream());
    }

    /// Unlike the services, a simulator registers Spring's shutdown hook, which stops the servers.
    private ConfigurableApplicationContext startSimulator(String name) {
        var gateway = address("gateway");
        return SimulatorsApplication.simulator(name)
                .initializers(context -> prepareSimulator((GenericApplicationContext) context))
                .run(
                        options(
                                Stream.of(
                                        "spring.config.location=classpath:/simulators/BOOT-INF/classes/",
                                        "all-in-one.libraries=simulators/BOOT-INF/classpath.idx",
                                        "data=" + data,
                                        name + "-port=" + port(name),
                                        "feedback-to=" + gateway + "/api/ses/notifications",
                                        "deliveries-to=" + gateway + "/api/supplier/deliveries",
                                        "notifications-to="
                                                + gateway
                                                + "/api/payments/notifications",
                                        "behaviour.delay=0s",
                                        "behaviour.failure-rate=0")));
    }

    /// The simulators sign their calls with the time, so they need the clock of the shop.
    private static void prepareSimulator(GenericApplicationContext context) {
        context.registerBean(
                "runningClock",
                Clock.class,
                () -> TestClock.RUNNING,
                bean -> bean.setPrimary(true));
        // The starter adds its defaults to each application that has it on the class path.
        context.getEnvironment().getPropertySources().remove("service-defaults.yaml");
    }

    private static String[] options(Stream<String> settings) {
        return settings.map(setting -> "--" + setting).toArray(String[]::new);
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("winemall-simulators-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
