package com.winemall.allinone;

import com.winemall.settings.InvalidSetting;
import com.winemall.settings.KnownSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.springframework.boot.logging.LoggingSystem;

/// Starts all services in this JVM. They communicate over HTTP and Kafka only, as separate
/// processes do.
///
/// Arguments are Spring properties for all services, such as `--spring.profiles.active=local`. An
/// argument that begins with a service's name is for that service only:
/// `--gateway:server.port=9000`. `@FILE` stands for the arguments in a file, one on each line,
/// which is read at each start of a service. `--training` records a start cache and ends; see
/// [Training].
public final class AllInOne {

    /// The port of [ControlServer].
    private static final int PORT = 8087;

    private AllInOne() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        // The JVM has one logging system, and each service would configure it.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        // The JVM reads it at the first HTTP call of any service. Notification-service sets it for
        // its mails, which is too late here.
        System.setProperty("http.maxConnections", "256");
        exitOnUnknownVariables();
        if (List.of(arguments).contains("--training")) {
            Training.run();
            System.exit(0);
        }
        // More contexts than processors starting at the same time would only delay each other.
        var starting = new Semaphore(Runtime.getRuntime().availableProcessors(), true);
        List<ServiceRunner> runners =
                Stream.of(Service.values())
                        .map(service -> new ServiceRunner(service, arguments, starting))
                        .toList();
        ControlServer.start(PORT, runners);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(runners), "stop"));
        start(runners);
    }

    /// The gateway starts last, because it would report the services that it cannot reach yet. It
    /// does not wait for a service whose start has failed.
    private static void start(List<ServiceRunner> runners) throws InterruptedException {
        var services = runners.stream().filter(it -> it.service() != Service.GATEWAY).toList();
        services.forEach(ServiceRunner::start);
        for (var service : services) {
            service.awaitFirstAttempt();
        }
        runners.stream().filter(it -> !services.contains(it)).forEach(ServiceRunner::start);
    }

    /// Each service would refuse these variables, too, but its start would be repeated for ever.
    private static void exitOnUnknownVariables() {
        try {
            new KnownSettings().requireKnown(System.getenv().keySet());
        } catch (InvalidSetting e) {
            System.err.println(e.getMessage() + "\n" + e.action());
            System.exit(1);
        }
    }

    /// The gateway first: requests in progress still need the services behind it.
    private static void stop(List<ServiceRunner> runners) {
        stopTogether(runners.stream().filter(runner -> runner.service() == Service.GATEWAY));
        stopTogether(runners.stream().filter(runner -> runner.service() != Service.GATEWAY));
    }

    private static void stopTogether(Stream<ServiceRunner> runners) {
        try (var threads = Executors.newCachedThreadPool()) {
            runners.forEach(runner -> threads.execute(runner::stop));
        }
    }
}
