package com.winemall.local.components;

import static java.util.stream.Collectors.joining;

import java.util.stream.IntStream;

/// A service with its port and its heap.
enum MallService {
    USER_SERVICE("user-service", 8081, 128),
    PRODUCT_SERVICE("product-service", 8082, 128),
    ORDER_SERVICE("order-service", 8083, 256),
    ORDER_ORCHESTRATOR("order-orchestrator", 8085, 160),
    COUPON_SERVICE("coupon-service", 8084, 256),
    NOTIFICATION_SERVICE("notification-service", 8086, 128),
    GATEWAY("gateway", 8080, 384);

    /// Difference between the ports of two instances.
    private static final int PORT_STEP = 100;

    private static final int METRICS_OFFSET = 8;

    final String id;
    private final int port;
    final int heapMegabytes;

    MallService(String id, int port, int heapMegabytes) {
        this.id = id;
        this.port = port;
        this.heapMegabytes = heapMegabytes;
    }

    /// The first instance has the service's usual port.
    int port(int instance) {
        return port + (instance - 1) * PORT_STEP;
    }

    /// The other services have their metrics on their usual ports.
    static int gatewayMetricsPort(int instance) {
        return GATEWAY.port(instance) + METRICS_OFFSET;
    }

    /// The addresses of all possible instances, each with this path.
    String allAddresses(String path) {
        return IntStream.rangeClosed(1, Components.INSTANCES_MAX + 1)
                .mapToObj(instance -> InstanceRegistry.address(port(instance)) + path)
                .collect(joining(","));
    }
}
