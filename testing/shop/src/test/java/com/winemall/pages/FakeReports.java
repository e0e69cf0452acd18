package com.winemall.pages;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/// The report of sales of the [FakeShop]: thirty days, twelve wines and two customers.
final class FakeReports {

    private FakeReports() {}

    static RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/reports/sales", request -> FakeShop.json(report(request)))
                .build();
    }

    private static Map<String, Object> report(ServerRequest request) {
        var release = Map.of("eventId", new UUID(0, 7), "name", "Spring", "allocation", false);
        var first = LocalDate.of(2026, 3, 1);
        Map<String, Object> report = new HashMap<>();
        request.queryParam("eventId").ifPresent(_ -> report.put("sale", release));
        report.put("total", figures(312));
        report.put(
                "wines",
                IntStream.range(0, 12)
                        .mapToObj(it ->
                                Map.of(
                                        "productId",
                                        new UUID(0, it),
                                        "name",
                                        "Viña Almaviva " + (2022 - it),
                                        "nameKo",
                                        "알마비바",
                                        "sku",
                                        "ALM-" + it,
                                        "figures",
                                        figures(37 - 2 * it)))
                        .toList());
        report.put("delivery", figures(0));
        report.put("other", figures(0));
        report.put(
                "customers",
                List.of(
                        Map.of(
                                "customerId",
                                new UUID(0, 1),
                                "name",
                                "Kim Seoyeon",
                                "email",
                                "kim@example.com",
                                "figures",
                                figures(300)),
                        Map.of("customerId", new UUID(0, 2), "figures", figures(12))));
        report.put("sales", List.of(Map.of("sale", release, "figures", figures(200))));
        report.put("ways", List.of());
        report.put("outsideSales", figures(112));
        report.put(
                "days",
                first.datesUntil(first.plusDays(30))
                        .map(day ->
                                Map.of(
                                        "day",
                                        day.toString(),
                                        "startsAt",
                                        day.atStartOfDay(ZoneId.of("Asia/Seoul"))
                                                .toInstant()
                                                .toString(),
                                        "figures",
                                        figures(day.getDayOfMonth() * 7 % 26 - 2)))
                        .toList());
        report.put("counts", Map.of("wines", 12, "customers", 2, "sales", 1));
        return report;
    }

    private static Map<String, Object> figures(int bottles) {
        long gross = bottles * 110_000L;
        return Map.of(
                "orders",
                Math.max(0, bottles / 2),
                "units",
                bottles,
                "bottles",
                bottles,
                "discounts",
                0,
                "paid",
                Math.max(0, gross),
                "returned",
                Math.max(0, -gross),
                "gross",
                gross,
                "vat",
                gross / 11,
                "net",
                gross - gross / 11);
    }
}
