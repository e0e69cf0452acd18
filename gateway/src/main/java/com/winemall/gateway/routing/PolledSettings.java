package com.winemall.gateway.routing;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.SavedSettings;
import com.winemall.settings.ShopSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/// Polls order-service for the shop settings every second. It falls back to other services' read
/// models, so a gateway that starts during an outage still gets the latest version. The polls also
/// tell order-service that customers can reach the shop, without which their deadlines pause.
@Component
class PolledSettings implements CurrentSettings, SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(PolledSettings.class);

    private static final List<UpstreamService> SOURCES =
            List.of(
                    UpstreamService.ORDER_SERVICE,
                    UpstreamService.PRODUCT_SERVICE,
                    UpstreamService.USER_SERVICE);
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

    /// Bounds the wait at startup, because the gateway must start even if every service is down.
    private static final Duration FIRST_READ_MAX = Duration.ofSeconds(10);

    private final ServiceClient serviceClient;
    private final LoginAvailability logins;
    private final ShopSettings initial;
    private final AtomicBoolean isFailing = new AtomicBoolean();
    private volatile ShopSettings current;
    private Disposable reading = Disposables.disposed();

    PolledSettings(ServiceClient serviceClient, LoginAvailability logins, Environment environment) {
        this.logins = logins;
        this.serviceClient = serviceClient;
        this.initial = InitialSettings.of(environment);
        this.current = initial;
    }

    @Override
    public ShopSettings get() {
        return current;
    }

    private Mono<Void> read() {
        return Flux.fromIterable(SOURCES)
                .concatMap(this::readFrom)
                .any(hasResponded -> hasResponded)
                .doOnNext(hasResponded -> {
                    if (!isFailing.getAndSet(!hasResponded) && !hasResponded) {
                        log.atWarn()
                                .addKeyValue("version", current.version())
                                .log("failed to fetch shop settings from any service; retrying");
                    }
                })
                .then();
    }

    /// Returns whether the service responded.
    private Mono<Boolean> readFrom(UpstreamService service) {
        var path = "/shop-settings?after=" + current.version() + "&serving=" + logins.isAvailable();
        return serviceClient
                .get(new Upstream(service, TimeoutProfile.LIVE), path, Map.of())
                .map(response -> {
                    if (response.isOk()) {
                        current = SavedSettings.read(response.body(), initial);
                        log.atInfo()
                                .addKeyValue("version", current.version())
                                .log("shop settings applied");
                    }
                    return response.isOk() || response.status() == HttpStatus.NO_CONTENT.value();
                })
                .onErrorReturn(false);
    }

    @Override
    public void start() {
        read().take(FIRST_READ_MAX).block();
        reading = Mono.delay(READ_INTERVAL).then(Mono.defer(this::read)).repeat().subscribe();
    }

    @Override
    public void stop() {
        reading.dispose();
    }

    @Override
    public boolean isRunning() {
        return !reading.isDisposed();
    }

    /// Starts before the web server, and after Reactor's resources, whose phase is 0.
    @Override
    public int getPhase() {
        return 1;
    }
}
