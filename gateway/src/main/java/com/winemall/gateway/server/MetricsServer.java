package com.winemall.gateway.server;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/// Serves the metrics on a separate port, because the gateway's port is public. Spring Boot's
/// management port is not used: it would also move the health checks, which load balancers request
/// on the public port.
@Component
public class MetricsServer implements SmartLifecycle {

    private static final String FORMAT = "text/plain; version=0.0.4; charset=utf-8";

    private final HttpServer server;
    private volatile @Nullable DisposableServer running;

    MetricsServer(PrometheusMeterRegistry meters, ServerProperties gateway, Settings settings) {
        var scrape = Mono.fromCallable(meters::scrape).subscribeOn(Schedulers.boundedElastic());
        this.server =
                HttpServer.create()
                        .bindAddress(
                                () -> new InetSocketAddress(gateway.getAddress(), settings.port()))
                        .route(routes ->
                                routes.get(
                                        "/actuator/prometheus",
                                        (_, response) ->
                                                response.header(HttpHeaders.CONTENT_TYPE, FORMAT)
                                                        .sendString(scrape)));
    }

    /// Returns the actual port, which differs from the setting if that is 0.
    public int port() {
        return Objects.requireNonNull(running).port();
    }

    @Override
    public void start() {
        running = server.bindNow();
    }

    @Override
    public void stop() {
        Objects.requireNonNull(running).disposeNow();
        running = null;
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    /// @param port the port; 0 for an ephemeral one
    @ConfigurationProperties("winemall.metrics")
    record Settings(@DefaultValue("8088") int port) {}
}
