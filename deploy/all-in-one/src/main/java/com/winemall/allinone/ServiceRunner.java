package com.winemall.allinone;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// Runs one service. A failed start is retried, as a cluster restarts a container. The other
/// services keep running meanwhile.
final class ServiceRunner {

    private static final Logger log = LoggerFactory.getLogger(ServiceRunner.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final Service service;
    private final String[] arguments;
    private final ApplicationContextInitializer<?> initializer;
    private final Semaphore starting;
    private final Thread thread;
    private final Semaphore restarts = new Semaphore(0);
    private final CountDownLatch firstAttempt = new CountDownLatch(1);

    /// Number of starts that were requested.
    private final AtomicInteger requested = new AtomicInteger(1);

    private volatile Attempt last = new Attempt(0, null);

    /// @param arguments the command-line arguments
    /// @param starting a permit is held while the service starts
    ServiceRunner(
            Service service,
            String[] arguments,
            ApplicationContextInitializer<?> initializer,
            Semaphore starting) {
        this.service = service;
        this.arguments = arguments;
        this.initializer = initializer;
        this.starting = starting;
        this.thread = new Thread(this::run, service.id);
        thread.setContextClassLoader(new ServiceClassLoader(service.id));
    }

    Service service() {
        return service;
    }

    void start() {
        thread.start();
    }

    /// Returns when the service has started, or has failed to start.
    void awaitFirstAttempt() throws InterruptedException {
        firstAttempt.await();
    }

    /// Stops the service and starts it again; files with arguments are read again.
    void restart() {
        requested.incrementAndGet();
        restarts.release();
    }

    void stop() {
        thread.interrupt();
        last.close();
    }

    /// The context of the last start, if that succeeded. It is closed during a restart.
    Stream<ConfigurableApplicationContext> context() {
        return Stream.ofNullable(last.context());
    }

    ServiceState state() {
        var attempt = last;
        if (attempt.number() < requested.get()) {
            return ServiceState.STARTING;
        }
        var running = attempt.context();
        if (running == null) {
            return ServiceState.FAILED;
        }
        var readiness = running.getBean(HealthEndpoint.class).healthForPath("readiness");
        return readiness != null && readiness.getStatus().equals(Status.UP)
                ? ServiceState.READY
                : ServiceState.NOT_READY;
    }

    private void run() {
        try {
            while (true) {
                restarts.drainPermits();
                last = attempt(requested.get());
                firstAttempt.countDown();
                if (last.context() == null) {
                    restarts.tryAcquire(RETRY_DELAY.toSeconds(), TimeUnit.SECONDS);
                } else {
                    restarts.acquire();
                    log.atInfo().addKeyValue("target", service.id).log("restarting service");
                    last.close();
                }
            }
        } catch (InterruptedException _) {
            log.atDebug().addKeyValue("target", service.id).log("service stopping");
        } finally {
            firstAttempt.countDown();
        }
    }

    private Attempt attempt(int number) throws InterruptedException {
        starting.acquire();
        try {
            var application = new SpringApplication(service.application);
            application.setMainApplicationClass(service.application);
            application.setRegisterShutdownHook(false);
            application.addInitializers(context ->
                    context.addBeanFactoryPostProcessor(ServiceRunner::removeReactorHook));
            application.addInitializers(initializer);
            return new Attempt(number, application.run(service.arguments(arguments)));
        } catch (RuntimeException e) {
            log.atError()
                    .addKeyValue("target", service.id)
                    .setCause(e)
                    .log("service failed to start; will be retried");
            return new Attempt(number, null);
        } finally {
            starting.release();
        }
    }

    /// Because the shared class path has WebFlux, Spring Security would pass a service's security
    /// context to all Reactor operators of this JVM. Only the gateway uses Reactor, and each of its
    /// requests would pay for it.
    private static void removeReactorHook(ConfigurableListableBeanFactory beans) {
        var hook = "securityReactorContextSubscriberRegistrar";
        if (beans.containsBeanDefinition(hook)) {
            ((BeanDefinitionRegistry) beans).removeBeanDefinition(hook);
        }
    }

    /// @param number the number of the request that triggered this attempt
    /// @param context the application context; null if startup failed
    private record Attempt(int number, @Nullable ConfigurableApplicationContext context) {

        void close() {
            if (context != null) {
                context.close();
            }
        }
    }
}
