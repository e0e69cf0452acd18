package com.winemall.gateway.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Connection draining, as in the services. After SIGTERM requests are still served for a while,
/// and their answers close the connection. Otherwise a client would learn of the stop only when its
/// next request on an open connection fails.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
class Drain implements WebFilter, SmartLifecycle {

    private final Duration pause;

    private volatile boolean running;
    private volatile boolean draining;

    /// @param drain how long requests are still served after SIGTERM
    @ConfigurationProperties("winemall.web")
    record DrainSettings(@DefaultValue("0s") Duration drain) {}

    Drain(DrainSettings settings) {
        this.pause = settings.drain();
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        announce(exchange.getRequest().getHeaders(), exchange.getResponse().getHeaders());
        return chain.filter(exchange);
    }

    void announce(HttpHeaders request, HttpHeaders response) {
        if (draining && request.getUpgrade() == null) {
            response.set(HttpHeaders.CONNECTION, "close");
        }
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
