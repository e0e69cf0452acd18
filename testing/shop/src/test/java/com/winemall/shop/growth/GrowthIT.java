package com.winemall.shop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.MallClient;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.growth.BufferMeter.Reading;
import com.winemall.shop.growth.OrderHistory.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Fails if a GET request or a background job reads more than twice as many buffers once the order
/// history is ten times as long. `target/growth-reports/buffers.txt` lists all counts.
///
/// It needs a JVM of its own, because the copied orders would fail the audits of other tests.
@ShopTest
@Tag("by-name")
class GrowthIT {

    private static final int ORDERS = Integer.getInteger("winemall.growth.orders", 300_000);

    /// At the default size, one order every five minutes.
    private static final Duration HISTORY = Duration.ofMinutes(5 * 300_000L);

    /// Smaller counts vary with background threads and with the plans for small tables.
    private static final long BUFFERS_MIN = 100;

    /// The VAT report reads up to 252 buffers for its three days, depending on its plan.
    private static final long VAT_REPORT_BUFFERS_MIN = 150;

    /// Patterns of the requests that are not sent.
    private static final List<String> NOT_MEASURED =
            List.of(
                    // The full audit checks every order by definition. The scheduled one is
                    // measured.
                    "/api/audit(\\?onlyChanges=false)?");

    /// Patterns of the requests that may read more rows in a longer history.
    private static final List<String> MAY_GROW =
            List.of(
                    // A report on twelve months by default, which is more than the small history.
                    "/api/sales/.id./allocations/suggestion(?!\\?months).*",
                    // Counts in a scan of the sagas that are not archived yet. How early the scan
                    // ends depends on where the matches are stored.
                    "/api/sagas\\?.*state=ORDER_CANCELED",
                    // Counts the recipients of an email to all customers.
                    "/api/announcements/.id./estimate.*",
                    // Counts the index entries of each listed code's uses. The code here is never
                    // closed.
                    "/api/discount-codes\\?.*");

    /// Patterns of the requests that the test data cannot satisfy, so only their first lookup is
    /// measured. All others must succeed.
    private static final List<String> MAY_BE_REJECTED =
            List.of(
                    // The cursor is an order ID, which some lists reject.
                    "(?!/api/orders).*[?&]after=.*",
                    // There is no ballot, lot, cancelled sale, former customer, finding or open
                    // saga.
                    "/api/sales/.id./(outcomes|winners|related-entries|lots/me|cancellation).*",
                    "/api/customers/.id./contact",
                    "/api/audit/findings/.id./repairs",
                    "/api/sagas/.orderId./preview.*",
                    // These need files, texts or links that have nothing to do with orders.
                    "/api/products/(imports/jobs|.id./photo)/.*",
                    "/api/shop/(pages/|pictures/|(terms|privacy)\\?version).*",
                    ".*/unsubscribe.*");

    private final List<String> failures = new ArrayList<>();

    @Test
    void no_request_or_job_reads_the_whole_history(Shop shop) throws IOException {
        var history = new OrderHistory(shop, HISTORY.dividedBy(ORDERS), Catalogue.FIXED);
        var requests = new Lookups(shop, history.originals()).requests();

        List<Map<String, Reading>> readings = new ArrayList<>();
        try (var meter = new BufferMeter();
                var jobs = new Jobs(shop)) {
            for (int orders : List.of(ORDERS / 10, ORDERS)) {
                history.growTo(orders, jobs);
                var reading = measure(shop, requests, meter);
                jobs.byName().forEach((name, job) -> reading.put(name, meter.measure(job)));
                readings.add(reading);
            }
        }

        compare(readings.getFirst(), readings.getLast());
        assertThat(readings.getLast().get("/api/orders?exactTotal=false&scope=all").buffers())
                .isPositive();
        assertThat(String.join("\n", failures)).isEmpty();
    }

    private Map<String, Reading> measure(
            Shop shop, List<Lookups.Request> requests, BufferMeter meter) {
        var client = new MallClient(shop.url());
        Map<String, Reading> readings = new LinkedHashMap<>();
        shop.caches().refreshGateway();
        for (var request : requests) {
            if (!matches(NOT_MEASURED, request.name())) {
                var token = request.login().token();
                readings.put(
                        request.name(),
                        meter.measure(
                                () -> check(request.name(), client.get(request.target(), token))));
            }
        }
        return readings;
    }

    /// A request that is rejected or times out reads little, and must not pass for that reason.
    private void check(String name, MallClient.MallResponse response) {
        if (response.status() >= (matches(MAY_BE_REJECTED, name) ? 500 : 300)) {
            failures.add(
                    "%s: status %d, %s"
                            .formatted(name, response.status(), response.body().path("detail")));
        }
    }

    private void compare(Map<String, Reading> small, Map<String, Reading> large)
            throws IOException {
        List<String> report = new ArrayList<>();
        large.forEach((name, after) -> {
            long before = small.get(name).buffers();
            var line =
                    "%s: %d -> %d buffers, %s"
                            .formatted(name, before, after.buffers(), after.sql());
            report.add(line);
            long floor = name.startsWith("/api/reports/vat") ? VAT_REPORT_BUFFERS_MIN : BUFFERS_MIN;
            if (after.buffers() > 2 * Math.max(before, floor) && !matches(MAY_GROW, name)) {
                failures.add(line);
            }
        });
        var directory = Files.createDirectories(Path.of("target/growth-reports"));
        Files.write(directory.resolve("buffers.txt"), report);
        Files.write(directory.resolve("failures.txt"), failures);
    }

    private static boolean matches(List<String> patterns, String text) {
        return patterns.stream().anyMatch(text::matches);
    }
}
