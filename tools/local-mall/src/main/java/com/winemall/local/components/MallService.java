package com.winemall.local.components;

import static java.util.stream.Collectors.joining;

import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.util.stream.IntStream;

/// A service with its port and its heap.
enum MallService {
    USER_SERVICE("user-service", Port.USER_SERVICE, 128),
    PRODUCT_SERVICE("product-service", Port.PRODUCT_SERVICE, 128),
    ORDER_SERVICE("order-service", Port.ORDER_SERVICE, 256),
    ORDER_ORCHESTRATOR("order-orchestrator", Port.ORDER_ORCHESTRATOR, 160),
    COUPON_SERVICE("coupon-service", Port.COUPON_SERVICE, 256),
    NOTIFICATION_SERVICE("notification-service", Port.NOTIFICATION_SERVICE, 128),
    GATEWAY("gateway", Port.GATEWAY, 384);

    final String id;
    final Port port;
    final int heapMegabytes;

    MallService(String id, Port port, int heapMegabytes) {
        this.id = id;
        this.port = port;
        this.heapMegabytes = heapMegabytes;
    }

    /// The addresses of all possible instances, each with this path.
    String allAddresses(Ports ports, String path) {
        return IntStream.rangeClosed(1, Port.INSTANCES)
                .mapToObj(instance -> InstanceRegistry.address(ports.of(port, instance)) + path)
                .collect(joining(","));
    }
}
