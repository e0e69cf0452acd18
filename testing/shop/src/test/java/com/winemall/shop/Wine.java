package com.winemall.shop;

import java.util.Map;

/// A wine that a test has added.
public record Wine(String id) {

    /// The price of a bottle in won, unless the test has chosen another one.
    public static final long PRICE = 39_000;

    public String path() {
        return "/api/products/" + id;
    }

    /// A line of an order or of a refund.
    public Map<String, Object> line(int bottles) {
        return Map.of("productId", id, "quantity", bottles);
    }
}
