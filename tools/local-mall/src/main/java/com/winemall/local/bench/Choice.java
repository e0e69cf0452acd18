package com.winemall.local.bench;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.json.JsonMapper;

/// What a customer requests at a sale.
///
/// @param quantities bottles by the wine's id, in the order of the sale's wines
public record Choice(Sale sale, Map<String, Integer> quantities, boolean acceptsFewer) {

    /// The most bottles of a wine that one customer may order at a release of several wines.
    static final int LIMIT = 3;

    public static Choice oneOfEach(Sale sale) {
        Map<String, Integer> quantities = new LinkedHashMap<>();
        sale.wines().forEach(wine -> quantities.put(wine, 1));
        return new Choice(sale, quantities, true);
    }

    /// Among several wines, a customer wants about half, each in a quantity up to the limit. One
    /// customer in four wants all of that or nothing.
    static Choice any(Sale sale, RandomGenerator random) {
        if (!sale.hasSeveralWines()) {
            return oneOfEach(sale);
        }
        Map<String, Integer> quantities = new LinkedHashMap<>();
        while (quantities.isEmpty()) {
            for (var wine : sale.wines()) {
                if (random.nextBoolean()) {
                    quantities.put(wine, 1 + random.nextInt(LIMIT));
                }
            }
        }
        return new Choice(sale, quantities, random.nextInt(4) > 0);
    }

    /// The fields of an entry's JSON.
    String fields() {
        if (!sale.hasSeveralWines()) {
            return sale.isRelease() ? "\"quantity\":1" : "";
        }
        return quantities.entrySet().stream()
                .map(it ->
                        "{\"productId\":\""
                                + it.getKey()
                                + "\",\"quantity\":"
                                + it.getValue()
                                + "}")
                .collect(joining(",", "\"items\":[", "],\"acceptsFewer\":" + acceptsFewer));
    }

    /// A script with which a browser stores this choice, as it does after an earlier visit.
    public String script() {
        var chosen = Map.of("quantities", quantities, "acceptsFewer", acceptsFewer);
        return "localStorage['chosen:%s'] = '%s'"
                .formatted(sale.id(), JsonMapper.shared().writeValueAsString(chosen));
    }
}
