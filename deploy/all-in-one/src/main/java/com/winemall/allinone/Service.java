package com.winemall.allinone;

import com.winemall.coupon.CouponApplication;
import com.winemall.gateway.GatewayApplication;
import com.winemall.notification.NotificationApplication;
import com.winemall.orchestrator.OrchestratorApplication;
import com.winemall.order.OrderApplication;
import com.winemall.product.ProductApplication;
import com.winemall.user.UserApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The services, in the order in which they start.
enum Service {
    USER("user-service", UserApplication.class),
    PRODUCT("product-service", ProductApplication.class),
    ORDER("order-service", OrderApplication.class),
    ORCHESTRATOR("order-orchestrator", OrchestratorApplication.class),
    COUPON("coupon-service", CouponApplication.class),
    NOTIFICATION("notification-service", NotificationApplication.class),
    GATEWAY("gateway", GatewayApplication.class);

    final String id;
    final Class<?> application;

    Service(String id, Class<?> application) {
        this.id = id;
        this.application = application;
    }

    /// The directory on the shared class path into which the build extracts a service's jar, with
    /// its configuration and migrations.
    private String directory() {
        return "services/" + id + "-exec/";
    }

    /// @param all command-line arguments, see [AllInOne]
    /// @return the arguments for this service, and the properties that the shared class path
    ///   requires
    String[] arguments(String[] all) {
        Map<String, String> specific = new LinkedHashMap<>();
        Map<String, String> common = new LinkedHashMap<>();
        for (var argument : Stream.of(all).flatMap(Service::expanded).toList()) {
            var name = argument.split("=", 2)[0];
            int colon = name.indexOf(':');
            if (colon < 0) {
                common.put(name, argument);
            } else if (name.substring(0, colon).equals("--" + id)) {
                specific.put(
                        "--" + name.substring(colon + 1), "--" + argument.substring(colon + 1));
            }
        }
        // Spring would join the values of two arguments with the same name.
        common.keySet().removeAll(specific.keySet());
        return Stream.of(properties(), common.values(), specific.values())
                .flatMap(Collection::stream)
                .toArray(String[]::new);
    }

    /// Properties that are needed because the class path is shared. Spring chooses HTTP clients by
    /// the libraries that it finds, so without the two properties about them the services would use
    /// the gateway's client.
    private List<String> properties() {
        var location = "--spring.config.location=classpath:/" + directory();
        var libraries = "--" + OwnLibrariesFilter.LIBRARIES + "=" + directory() + "classpath.idx";
        return this == GATEWAY
                ? List.of(location, libraries)
                : List.of(
                        location,
                        libraries,
                        "--spring.http.clients.imperative.factory=jdk",
                        "--spring.autoconfigure.exclude=org.springframework.boot.http.client"
                                + ".autoconfigure.reactive.ReactiveHttpClientAutoConfiguration",
                        "--winemall.migrations-directory=" + directory() + "db/migration");
    }

    private static Stream<String> expanded(String argument) {
        if (!argument.startsWith("@")) {
            return Stream.of(argument);
        }
        try {
            return Files.readAllLines(Path.of(argument.substring(1))).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
