package com.winemall.shop.growth;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Login;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.growth.OrderHistory.Catalogue;
import com.winemall.shop.growth.RequestTimer.Timing;
import com.winemall.spreadsheets.export.XlsxWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Times each GET operation of the OpenAPI document with 10,000 orders, 5,000 customers and 500
/// wines, and with ten times as many. It prints the slowest requests, and those that grow faster
/// than their result. `target/growth-reports/timings.txt` lists all, with their heaviest
/// statements. `-Dwinemall.growth.only` is a regular expression that chooses requests.
@ShopTest
class ReadsBenchmark {

    private static final int ORDERS = Integer.getInteger("winemall.growth.orders", 100_000);

    private static final Predicate<String> IS_CHOSEN =
            Pattern.compile(System.getProperty("winemall.growth.only", "")).asPredicate();

    /// At the default size, one order every five minutes.
    private static final Duration HISTORY = Duration.ofMinutes(5 * 100_000L);

    private static final int SLOWEST = 30;

    /// Smaller figures are mostly the noise of background threads.
    private static final long CPU_MILLIS_MIN = 50;

    private static final long BUFFERS_MIN = 500;

    private static final String ALL_ORDERS = "/api/orders?scope=all";

    @Test
    void time_every_get_operation_at_two_sizes(Shop shop) throws IOException {
        var history = new OrderHistory(shop, HISTORY.dividedBy(ORDERS), Catalogue.GROWING);
        var lookups = new Lookups(shop, history.originals()).requests();

        List<Map<String, Timing>> sizes = new ArrayList<>();
        try (var timer = new RequestTimer(shop);
                var jobs = new Jobs(shop)) {
            for (int orders : List.of(ORDERS / 10, ORDERS)) {
                history.growTo(orders, jobs);
                Map<String, Timing> timings = new LinkedHashMap<>();
                for (var request : requests(shop, lookups)) {
                    var timing = timer.time(request);
                    System.out.printf("%d ms %s%n", timing.millis(), request.name());
                    timings.put(request.name(), timing);
                }
                sizes.add(timings);
            }
        }

        var rows =
                sizes.getLast().entrySet().stream()
                        .map(it ->
                                new Row(
                                        it.getKey(),
                                        sizes.getFirst().get(it.getKey()),
                                        it.getValue()))
                        .sorted(comparingLong(it -> -it.large().millis()))
                        .toList();
        report(rows);
        assertThat(rows).isNotEmpty();
        assertThat(rows).filteredOn(it -> it.large().status() >= 500).isEmpty();
    }

    /// The audits come last, because their findings may put orders on hold.
    private static List<RequestTimer.Request> requests(Shop shop, List<Lookups.Request> lookups) {
        var admin = shop.merchant().login();
        var lastPages =
                Stream.concat(
                        lookups.stream()
                                .filter(it -> it.query().contains("page=2"))
                                .map(it -> lastPage(it.name(), it.target(), it.login())),
                        Stream.of(
                                        ALL_ORDERS + "&newestFirst=true",
                                        "/api/notifications?status=SENT",
                                        "/api/customers/directory?sort=NAME",
                                        "/api/customers/directory?sort=SPENT")
                                .map(it -> it + "&exactTotal=false&page=2")
                                .map(it -> lastPage(it, it, admin)));
        return Stream.of(
                        wholeHistory(shop),
                        lastPages,
                        lookups.stream()
                                .map(it ->
                                        RequestTimer.Request.json(
                                                it.name(), it.target(), it.login())))
                .flatMap(it -> it)
                .sorted(comparingLong(it -> it.name().matches("/api/audit(\\?.*)?") ? 1 : 0))
                .filter(it -> !it.name().equals("/api/audit?onlyChanges=false"))
                .filter(it -> IS_CHOSEN.test(it.name()))
                .toList();
    }

    /// [Lookups] only requests three days, JSON, and texts that few orders have.
    private static Stream<RequestTimer.Request> wholeHistory(Shop shop) {
        var today = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC);
        var year = "?from=%s&until=%s".formatted(today.minusDays(364), today);
        var quarter = "?from=%s&until=%s".formatted(today.minusDays(90), today);
        var search = ALL_ORDERS + "&newestFirst=true&exactTotal=false&q=";
        var admin = shop.merchant().login();
        return Stream.concat(
                Stream.of(
                                "/api/reports/sales" + year,
                                "/api/reports/vat" + quarter,
                                search + "Clos",
                                search + "Clos+49",
                                search + "Clos&page=40",
                                search + "Clos&status=TIMEOUT",
                                search + "nothing",
                                search + "T4321")
                        .map(it -> RequestTimer.Request.json(it, it, admin)),
                Stream.of("/api/payments/statement" + year, ALL_ORDERS)
                        .map(it ->
                                new RequestTimer.Request(
                                        it + " as xlsx", it, XlsxWriter.TYPE, admin)));
    }

    /// Returns the last page of a list, with the page number as the console sends it.
    private static RequestTimer.Request lastPage(String name, String target, Login login) {
        var list = login.get(target.replace("exactTotal=false", "exactTotal=true")).body();
        long last = Math.max(0, list.at("/page/totalPages").asLong(0) - 1);
        return RequestTimer.Request.json(
                name.replace("page=2", "page=last"),
                target.replace("page=2", "page=" + last),
                login);
    }

    private static void report(List<Row> rows) throws IOException {
        System.out.println("The slowest of " + rows.size() + " requests:\n" + Row.HEADER);
        rows.stream().limit(SLOWEST).forEach(System.out::println);
        System.out.println("\nRequests that grow faster than their result:\n" + Row.HEADER);
        rows.stream().filter(Row::outgrowsResult).forEach(System.out::println);
        Files.write(
                Files.createDirectories(Path.of("target/growth-reports")).resolve("timings.txt"),
                rows.stream().map(it -> it + "\n    " + it.large().database().sql()).toList());
    }

    private record Row(String name, Timing small, Timing large) {

        static final String HEADER =
                "%15s %15s %15s %15s %19s %19s  status, request"
                        .formatted(
                                "elapsed ms",
                                "JVM CPU ms",
                                "database CPU ms",
                                "statements",
                                "buffers",
                                "bytes");

        /// Whether the CPU time or the buffers grow more than twice as fast as the response.
        boolean outgrowsResult() {
            double allowed = 2 * Math.max(1, (double) large.bytes() / Math.max(1, small.bytes()));
            return large.cpuMillis() > allowed * Math.max(small.cpuMillis(), CPU_MILLIS_MIN)
                    || large.buffers() > allowed * Math.max(small.buffers(), BUFFERS_MIN);
        }

        @Override
        public String toString() {
            return "%6d → %6d %6d → %6d %6d → %6d %6d → %6d %8d → %8d %8d → %8d  %d %s"
                    .formatted(
                            small.millis(),
                            large.millis(),
                            small.cpuMillis(),
                            large.cpuMillis(),
                            small.postgresCpuMillis(),
                            large.postgresCpuMillis(),
                            small.database().statements(),
                            large.database().statements(),
                            small.buffers(),
                            large.buffers(),
                            small.bytes(),
                            large.bytes(),
                            large.status(),
                            name);
        }
    }
}
