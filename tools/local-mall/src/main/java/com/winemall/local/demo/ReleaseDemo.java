package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.demo.RequestBurst.ClickResult;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// 5,000 customers enter a sale of 100 bottles in the same second, each twice. Half of the admitted
/// pay. The bottles of the others go to the waitlist, in order. Then the sale closes.
public final class ReleaseDemo extends LocalDemo {

    private static final int CUSTOMERS = 5_000;
    private static final int UNITS = 100;
    private static final int PAYERS = 50;
    private static final int FREED = UNITS - PAYERS;
    private static final long SALE_PRICE = 29_000;

    /// From the end of an unpaid order to the admission of the next customer on the waitlist.
    private static final Duration OFFER_TIME_MAX = Duration.ofSeconds(2);

    private final Duration window;

    /// @param window the payment window
    public ReleaseDemo(
            Ports ports, MallClient mall, String adminToken, Duration window, PrintWriter out) {
        super(ports, mall, adminToken, out);
        this.window = window;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        step("%,d customers, %d bottles.", CUSTOMERS, UNITS);
        var customers = newCustomers(CUSTOMERS);
        var offers = new OfferClient(mall, admin);
        var wine = offers.wine("Flash Cuvée", UNITS);
        var sale =
                offers.release(
                        "Flash sale",
                        wine,
                        UNITS,
                        Map.of("price", SALE_PRICE, "hasWaitlist", true));

        var burst = enterConcurrently(customers, sale);
        var admitted = burst.withOutcome("ADMITTED");
        var waiting = burst.withOutcome("WAITLISTED");

        payHalf(admitted);
        awaitExpiry(admitted, waiting, sale);
        payFromWaitlist(waiting, sale);

        step("The release closes.");
        mall.post("/api/sales/" + sale + "/close", admin, Map.of()).expect(200);
        await("the release is closed", () -> sale(sale).get("status").asString().equals("CLOSED"));
        checkTotals(wine, sale);
        return finish();
    }

    private RequestBurst enterConcurrently(List<Customer> customers, String sale)
            throws InterruptedException {
        step("The release is open. All customers enter at the same time, each twice.");
        var burst = new RequestBurst(mall, "/api/sales/" + sale + "/entries", out);
        burst.run(customers);
        var admitted = burst.withOutcome("ADMITTED");
        var waiting = burst.withOutcome("WAITLISTED");

        check("clicks with a response", 2L * CUSTOMERS, burst.responseCount());
        check("customers admitted", UNITS, admitted.size());
        check("numbered 1 to 100", RequestBurst.areNumbered(admitted, UNITS));
        check("customers on the waitlist", CUSTOMERS - UNITS, waiting.size());
        check("positions without gaps", RequestBurst.areNumbered(waiting, CUSTOMERS - UNITS));
        await("their orders are decided", () -> hasNone(admitted, "PENDING"));
        check("admitted orders (NOTPAYED)", UNITS, count(admitted, "NOTPAYED"));
        return burst;
    }

    private void payHalf(List<ClickResult> admitted) throws InterruptedException {
        step("%d admitted customers pay.", PAYERS);
        var payers = admitted.subList(0, PAYERS);
        payConcurrently(payers);
        await("their payments are settled", () -> hasNone(payers, "PAYING"));
        check("orders paid (PREPARING)", PAYERS, count(payers, "PREPARING"));
    }

    private void awaitExpiry(List<ClickResult> admitted, List<ClickResult> waiting, String sale)
            throws InterruptedException {
        step("The other %d do not pay within %d s.", FREED, window.toSeconds());
        var unpaid = admitted.subList(PAYERS, UNITS);
        var next = waiting.subList(0, FREED);
        await("unpaid orders expire", window, () -> hasNone(unpaid, "NOTPAYED"));
        check("orders expired (TIMEOUT)", FREED, count(unpaid, "TIMEOUT"));
        await(
                "the first on the waitlist are admitted",
                () ->
                        next.stream()
                                .allMatch(result ->
                                        currentEntry(sale, result).outcome().equals("ADMITTED")));
        check(
                "admitted from the waitlist",
                FREED,
                waiting.stream()
                        .filter(result -> currentEntry(sale, result).outcome().equals("ADMITTED"))
                        .count());
        var numbers = next.stream().map(result -> currentEntry(sale, result).number()).toList();
        check("in waitlist order", numbers.equals(numbers.stream().sorted().toList()));
        var slowest = slowestOffer(unpaid, next, sale);
        check("each within 2 s of the timeout", slowest.compareTo(OFFER_TIME_MAX) <= 0);
        out.printf(
                "  maximum time from expiry to next admission: %.2f s%n", slowest.toMillis() / 1e3);
    }

    /// The n-th returned bottle went to the n-th customer on the waitlist.
    private Duration slowestOffer(List<ClickResult> unpaid, List<ClickResult> next, String sale) {
        var ended = unpaid.stream().map(result -> at(order(result), "updatedAt")).sorted().toList();
        var served =
                next.stream()
                        .map(result -> at(order(currentEntry(sale, result)), "placedAt"))
                        .toList();
        return IntStream.range(0, FREED)
                .mapToObj(i -> Duration.between(ended.get(i), served.get(i)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void payFromWaitlist(List<ClickResult> waiting, String sale)
            throws InterruptedException {
        step("The first %d on the waitlist pay.", FREED);
        var buyers =
                waiting.subList(0, FREED).stream()
                        .map(result -> currentEntry(sale, result))
                        .toList();
        await("their orders are decided", () -> hasNone(buyers, "PENDING"));
        payConcurrently(buyers);
        await("their payments are settled", () -> hasNone(buyers, "PAYING"));
        check("waitlist orders paid (PREPARING)", FREED, count(buyers, "PREPARING"));
    }

    /// Payments reach the statistics with the next periodic reconciliation.
    private void checkTotals(String wine, String sale) throws InterruptedException {
        var statistics = "/api/sales/" + sale + "/statistics";
        await(
                "the payments are counted",
                "counted: paid",
                UNITS,
                () -> get(statistics).get("paid").asLong());
        var totals = get(statistics);
        check("counted: admitted", UNITS + FREED, totals.get("admitted").asLong());
        check("counted: timed out", FREED, totals.get("timedOut").asLong());

        var audit = get("/api/sales/" + sale + "/audit");
        check("release: sold", UNITS, audit.get("sold").asLong());
        check("release: drift", 0, audit.get("drift").asLong());
        checkStock(wine, 0);
    }

    private JsonNode sale(String id) {
        return get("/api/sales/" + id);
    }

    /// The customer's entry as it is now.
    private ClickResult currentEntry(String sale, ClickResult result) {
        var customer = result.customer();
        var entry = "/api/sales/" + sale + "/entries/me";
        return ClickResult.of(customer, mall.get(entry, customer.accessToken()).expect(200));
    }

    private void payConcurrently(List<ClickResult> buyers) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            buyers.forEach(result -> threads.execute(() -> pay(result)));
        }
    }

    private void pay(ClickResult result) {
        var path = "/api/orders/" + result.received();
        var token = result.customer().accessToken();
        var response = retry(() -> mall.pay(path, token, "tok_ok"));
        if (response.status() >= 500) {
            out.println("  payment not accepted: status " + response.status());
        }
    }

    private boolean hasNone(List<ClickResult> results, String status) {
        return count(results, status) == 0;
    }

    private long count(List<ClickResult> results, String status) {
        return results.stream()
                .filter(result -> order(result).get("status").asString().equals(status))
                .count();
    }

    private JsonNode order(ClickResult result) {
        return get("/api/orders/" + result.received(), result.customer().accessToken());
    }

    private static Instant at(JsonNode order, String field) {
        return Instant.parse(order.get(field).asString());
    }
}
