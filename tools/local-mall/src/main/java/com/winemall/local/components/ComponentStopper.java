package com.winemall.local.components;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/// Stops components in parallel. Components that do not run are ignored.
public final class ComponentStopper {

    private static final int CONCURRENCY = 5;

    private ComponentStopper() {}

    /// Stops the services first, then the servers that they need. Before that, the panel that could
    /// start them again.
    public static void stopAll(Components components) {
        components.faultPanel().stop();
        stopServices(components);
        stop(components.infrastructure());
    }

    public static void stopServices(Components components) {
        var services = components.allServices();
        stop(services.stream().filter(Component::isGateway).toList());
        stop(services);
    }

    public static void stop(List<Component> components) {
        try (var threads =
                Executors.newFixedThreadPool(CONCURRENCY, Thread.ofPlatform().daemon().factory())) {
            var stops =
                    components.stream()
                            .map(component -> CompletableFuture.runAsync(component::stop, threads))
                            .toList();
            stops.forEach(CompletableFuture::join);
        }
    }
}
