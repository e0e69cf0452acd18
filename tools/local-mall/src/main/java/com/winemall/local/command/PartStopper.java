package com.winemall.local.command;

import com.winemall.local.parts.Part;
import com.winemall.local.parts.Parts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/// Stops parts in parallel. Parts that do not run are ignored.
public final class PartStopper {

    private static final int CONCURRENCY = 5;

    private PartStopper() {}

    /// Stops the services first, then the servers that they need. Before that, the panel that could
    /// start them again.
    public static void stopAll(Parts parts) {
        parts.faultPanel().stop();
        stopServices(parts);
        stop(parts.infrastructure());
    }

    public static void stopServices(Parts parts) {
        var services = parts.allServices();
        stop(services.stream().filter(Part::isGateway).toList());
        stop(services);
    }

    static void stop(List<Part> parts) {
        try (var threads =
                Executors.newFixedThreadPool(CONCURRENCY, Thread.ofPlatform().daemon().factory())) {
            var stops =
                    parts.stream()
                            .map(part -> CompletableFuture.runAsync(part::stop, threads))
                            .toList();
            stops.forEach(CompletableFuture::join);
        }
    }
}
