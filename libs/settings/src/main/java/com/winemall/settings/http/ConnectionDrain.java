package com.winemall.settings.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/// Connection draining for graceful shutdown. After SIGTERM the readiness probe fails at once, but
/// requests are still served for a while, until the load balancers have noticed. Responses close
/// their connections meanwhile, so that the next request goes to another instance.
@EnableConfigurationProperties(ConnectionDrain.DrainSettings.class)
public final class ConnectionDrain implements SmartLifecycle {

    private final Duration pause;
    private volatile boolean running;
    private volatile boolean draining;

    /// @param drain how long requests are still served after SIGTERM: longer than load balancers
    ///   need to notice, and shorter than `spring.lifecycle.timeout-per-shutdown-phase`
    @ConfigurationProperties("winemall.web")
    record DrainSettings(@DefaultValue("0s") Duration drain) {}

    ConnectionDrain(DrainSettings settings) {
        this.pause = settings.drain();
    }

    /// Whether a response has to close its connection.
    public boolean isDraining() {
        return draining;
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

    /// Stops after the consumers, whose partitions other instances take over meanwhile, and before
    /// the web server.
    @Override
    public int getPhase() {
        return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 1;
    }
}
