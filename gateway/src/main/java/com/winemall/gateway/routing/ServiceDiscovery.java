package com.winemall.gateway.routing;

import com.winemall.gateway.routing.RoutingSettings.Location;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/// Service discovery. In a cluster, each service has one address and the cluster balances the load.
/// The local mall lists its instances in a file, which is reloaded when they start or stop.
@Component
class ServiceDiscovery {

    private static final Logger log = LoggerFactory.getLogger(ServiceDiscovery.class);
    private static final Duration READ_INTERVAL = Duration.ofMillis(100);

    private final RoutingSettings settings;
    private final CircuitBreakerRegistry breakers;
    private volatile Map<UpstreamService, List<URI>> addresses;
    private String content = "";
    private Disposable reading = Disposables.disposed();

    ServiceDiscovery(RoutingSettings settings, CircuitBreakerRegistry breakers) {
        this.settings = settings;
        this.breakers = breakers;
        this.addresses = parse(content);
    }

    /// Returns at least one address.
    List<URI> of(UpstreamService service) {
        return addresses.getOrDefault(service, List.of());
    }

    @PostConstruct
    void start() {
        var file = settings.instances().file();
        if (file != null) {
            read(file);
            reading =
                    Flux.interval(READ_INTERVAL, Schedulers.boundedElastic())
                            .onBackpressureDrop()
                            .subscribe(_ -> read(file));
        }
    }

    @PreDestroy
    void stop() {
        reading.dispose();
    }

    private void read(Path file) {
        try {
            var current = Files.readString(file);
            if (!current.equals(content)) {
                content = current;
                addresses = parse(current);
                // The breakers are reset because an instance that comes back at the same address is
                // a new process.
                breakers.getAllCircuitBreakers().forEach(CircuitBreaker::reset);
                log.atInfo().addKeyValue("instances", addresses).log("service instances changed");
            }
        } catch (NoSuchFileException _) {
            // The configured addresses are used until the file exists.
        } catch (IOException | IllegalArgumentException e) {
            log.atWarn().setCause(e).log("instance file not readable; keeping the known instances");
        }
    }

    private Map<UpstreamService, List<URI>> parse(String text) throws IllegalArgumentException {
        var lines = new Properties();
        try {
            lines.load(new StringReader(text));
        } catch (IOException e) {
            throw new IllegalStateException("a StringReader does not fail", e);
        }
        Map<UpstreamService, List<URI>> parsed = new EnumMap<>(UpstreamService.class);
        for (var service : UpstreamService.values()) {
            var line = lines.getProperty(service.label(), "");
            parsed.put(
                    service,
                    line.isBlank()
                            ? List.of(settings.services().address(service))
                            : Stream.of(line.split(",")).map(ServiceDiscovery::address).toList());
        }
        return parsed;
    }

    private static URI address(String text) {
        var location = new Location(URI.create(text.strip()));
        if (!location.isPlain()) {
            throw new IllegalArgumentException("not an address of a service: " + text);
        }
        return location.address();
    }
}
