package com.winemall.local.wines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A wine of a new mall: a real one, at about its price in a Korean shop, in won.
///
/// @param key part of the idempotency key with which the wine is created
/// @param product the body of `POST /api/products`
public record SampleWine(String key, JsonNode product) {

    private static final String RESOURCE = "/wines.json";

    /// Reads the wines from `resources`.
    public static List<SampleWine> all() {
        try (var in = SampleWine.class.getResourceAsStream(RESOURCE)) {
            return JsonMapper.shared()
                    .readTree(Objects.requireNonNull(in, RESOURCE))
                    .valueStream()
                    .map(wine -> {
                        var product = (ObjectNode) wine;
                        return new SampleWine(product.remove("key").asString(), product);
                    })
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
