package com.winemall.pages;

import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Two entrants of every ballot, who share a mailbox and an address.
final class FakeRelatedEntries {

    private static final String EXCLUSION = "/api/events/{id}/exclusions/{customerId}";

    final Set<String> excluded = ConcurrentHashMap.newKeySet();

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET(
                        "/api/events/{id}/related-entries",
                        _ -> json(pageOf(List.of(entry("Minjun"), entry("Jiho")), 0, 100)))
                .PUT(
                        EXCLUSION,
                        request -> {
                            excluded.add(request.pathVariable("customerId"));
                            return ServerResponse.noContent().build();
                        })
                .DELETE(
                        EXCLUSION,
                        request -> {
                            excluded.remove(request.pathVariable("customerId"));
                            return ServerResponse.noContent().build();
                        })
                .build();
    }

    private Map<String, Object> entry(String name) {
        Map<String, Object> entry = new HashMap<>();
        entry.putAll(Map.of("group", 1, "groupSize", 2, "shared", List.of("MAILBOX", "ADDRESS")));
        entry.putAll(
                Map.of("customerId", name, "name", name, "email", "lee+" + name + "@example.com"));
        if (excluded.contains(name)) {
            entry.put("excludedBy", "Kim Seoyeon");
        }
        return entry;
    }
}
