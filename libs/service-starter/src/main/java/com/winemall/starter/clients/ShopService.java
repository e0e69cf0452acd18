package com.winemall.starter.clients;

import java.util.Optional;
import java.util.stream.Stream;

/// The services that can be called. The gateway is not among them.

public enum ShopService {
    USERS("user-service"),
    PRODUCTS("product-service"),
    ORDERS("order-service"),
    COUPONS("coupon-service"),
    ORCHESTRATOR("order-orchestrator"),
    NOTIFICATIONS("notification-service");

    private final String id;

    ShopService(String id) {
        this.id = id;
    }

    public static Optional<ShopService> withId(String id) {
        return Stream.of(values()).filter(service -> service.id.equals(id)).findAny();
    }

    /// The name in settings, logs and responses.
    public String id() {
        return id;
    }
}
