package com.winemall.gateway.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Connection draining for graceful shutdown. After SIGTERM, requests are still served for a while,
/// and each response closes its connection. Otherwise a client's next keep-alive request would
/// fail.
@Component
@Order(1)
class DrainFilter implements RequestFilter, SmartLifecycle {

    private final Duration pause;

    private volatile boolean running;
    private volatile boolean draining;

    /// @param drain how long requests are still served after SIGTERM
    @ConfigurationProperties("winemall.web")
    record DrainSettings(@DefaultValue("0s") Duration drain) {}

    DrainFilter(DrainSettings settings) {
        this.pause = settings.drain();
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        if (draining && exchange.headers().getUpgrade() == null) {
            exchange.responseHeaders().set(HttpHeaders.CONNECTION, "close");
        }
        return next.filter(exchange);
    }

    @Override
    public void start() {
        draining = false;
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        draining = true;
    }

    @Override
    public void stop(Runnable ended) {
        stop();
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(ended);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// Stops before the web server.
    @Override
    public int getPhase() {
        return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 1;
    }
}
