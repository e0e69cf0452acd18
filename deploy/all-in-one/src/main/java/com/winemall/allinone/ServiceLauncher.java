package com.winemall.allinone;

import com.winemall.order.OrderApplication;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;

/// The seven services of one JVM, each with a Spring context of its own.
public final class ServiceLauncher {

    private final List<ServiceRunner> runners;

    /// @param arguments the command-line arguments, as described in [AllInOne]
    /// @param initializer the initializer applied to each service's context before it starts
    public ServiceLauncher(
            String[] arguments,
            ApplicationContextInitializer<GenericApplicationContext> initializer) {
        // More contexts than processors starting at the same time would only delay each other.
        var starting = new Semaphore(Runtime.getRuntime().availableProcessors(), true);
        this.runners =
                Stream.of(Service.values())
                        .map(service ->
                                new ServiceRunner(service, arguments, initializer, starting))
                        .toList();
    }

    /// Sets what all services of a JVM share. Call it before any Spring application starts.
    public static void prepareJvm() {
        // The JVM has one logging system, and each service would configure it.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        // The JVM reads it at the first HTTP call of any service. Notification-service sets it for
        // its emails, which is too late here.
        System.setProperty("http.maxConnections", "256");
        OrderApplication.useJdkXmlTransformer();
    }

    /// Returns when each service has started, or has failed to start and is going to try again. The
    /// gateway starts last, because it would report the services that it cannot reach yet.
    public void start() throws InterruptedException {
        startTogether(behindGateway());
        startTogether(gateway());
    }

    /// Returns the names of the services whose last start has failed.
    public List<String> failed() {
        return runners.stream()
                .filter(runner -> runner.state() == ServiceState.FAILED)
                .map(runner -> runner.service().id)
                .toList();
    }

    /// Stops the gateway first, because its requests in progress still need the other services.
    public void stop() {
        stopTogether(gateway());
        stopTogether(behindGateway());
    }

    List<ServiceRunner> runners() {
        return runners;
    }

    private List<ServiceRunner> gateway() {
        return runners.stream().filter(runner -> runner.service() == Service.GATEWAY).toList();
    }

    private List<ServiceRunner> behindGateway() {
        return runners.stream().filter(runner -> runner.service() != Service.GATEWAY).toList();
    }

    private static void startTogether(List<ServiceRunner> runners) throws InterruptedException {
        runners.forEach(ServiceRunner::start);
        for (var runner : runners) {
            runner.awaitFirstAttempt();
        }
    }

    private static void stopTogether(List<ServiceRunner> runners) {
        try (var threads = Executors.newCachedThreadPool()) {
            runners.forEach(runner -> threads.execute(runner::stop));
        }
    }
}
