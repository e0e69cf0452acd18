package com.winemall.pages;

import static com.winemall.pages.FakeShop.json;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import java.util.List;
import java.util.Map;

/// The stores in which orders of the [FakeShop] are collected.
final class FakeStores {

    private static final List<Map<String, Object>> STORES =
            List.of(
                    Map.of(
                            "id",
                            "s1",
                            "name",
                            text("와인몰 광화문점", "WineMall Gwanghwamun"),
                            "address",
                            text("서울시 세종대로 110", "110 Sejong-daero, Seoul"),
                            "hours",
                            text("매일 11시-21시", "daily 11:00-21:00"),
                            "licence",
                            "1",
                            "closed",
                            false,
                            "removed",
                            false));

    volatile boolean isEmpty;
    volatile boolean hasZones;

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/stores", _ -> json(isEmpty ? List.of() : STORES))
                .GET(
                        "/api/fulfilment",
                        _ ->
                                json(
                                        Map.of(
                                                "pickup",
                                                true,
                                                "delivery",
                                                true,
                                                "deliveryCost",
                                                0,
                                                "deliveryVaries",
                                                hasZones)))
                .build();
    }

    /// The fields of an order that is ready in a store.
    static Map<String, Object> pickup() {
        return Map.of(
                "pickup",
                Map.of("storeId", "s1", "collectBy", "2099-12-04T05:00:00Z"),
                "pickupCode",
                "012345");
    }

    private static Map<String, String> text(String korean, String english) {
        return Map.of("ko", korean, "en", english);
    }
}
