package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Prints its steps, waits for their results, and ends with a table of expected and actual values.
/// Reads stock, emails and the audit with an administrator's token.
abstract class Demo {

    /// Added to each expected duration, for slow machines.
    private static final Duration EXTRA_TIMEOUT = Duration.ofSeconds(90);

    static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    final MallClient mall;

    final PrintWriter out;

    /// It is valid for 15 minutes, so a demo that takes longer replaces it.
    volatile String admin;

    private final List<Check> checks = new ArrayList<>();

    Demo(MallClient mall, String adminToken, PrintWriter out) {
        this.mall = mall;
        this.admin = adminToken;
        this.out = out;
    }

    void step(String description, Object... values) {
        out.println();
        out.printf(description + "%n", values);
        out.flush();
    }

    void await(String description, BooleanSupplier condition) throws InterruptedException {
        await(description, Duration.ZERO, condition);
    }

    /// @param expectedDuration the expected duration
    void await(String description, Duration expectedDuration, BooleanSupplier condition)
            throws InterruptedException {
        long startedAt = System.nanoTime();
        long timeout = expectedDuration.plus(EXTRA_TIMEOUT).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startedAt > timeout) {
                out.println("  timed out: " + description);
                return;
            }
            TimeUnit.MILLISECONDS.sleep(250);
        }
        out.printf("  %s: %.1f s%n", description, (System.nanoTime() - startedAt) / 1e9);
        out.flush();
    }

    /// Waits for a number, and then checks it.
    void await(String description, String check, long expected, LongSupplier actual)
            throws InterruptedException {
        await(description, () -> actual.getAsLong() == expected);
        check(check, expected, actual.getAsLong());
    }

    void check(String description, long expected, long actual) {
        check(description, "%,d".formatted(expected), "%,d".formatted(actual));
    }

    void check(String description, boolean holds) {
        check(description, "yes", holds ? "yes" : "no");
    }

    void check(String description, String expected, String actual) {
        checks.add(new Check(description, expected, actual));
    }

    /// Checks the rules of the shop's audit, and prints the table.
    ///
    /// @return whether all checks hold
    boolean finish() {
        for (var rule : mall.get("/api/audit", admin).expect(200).list()) {
            check(
                    "audit: " + rule.get("name").asString(),
                    "holds",
                    rule.get("holds").asBoolean()
                            ? "holds"
                            : "BROKEN " + rule.path("detail").asString(""));
        }
        int width = longest(Check::description);
        int values = Math.max(10, longest(Check::expected));
        var format = "  %%-%ds  %%%ds  %%%ds  %%s%%n".formatted(width, values, values);
        out.println();
        out.printf(format, "", "expected", "actual", "");
        for (var check : checks) {
            var verdict = check.holds() ? "ok" : "NOT OK";
            out.printf(format, check.description, check.expected, check.actual, verdict);
        }
        out.println();
        // The table is longer than a screen.
        var failed = checks.stream().filter(check -> !check.holds()).toList();
        failed.forEach(check -> out.println("  failed: " + check.description));
        return failed.isEmpty();
    }

    private int longest(Function<Check, String> text) {
        return checks.stream().map(text).mapToInt(String::length).max().orElse(0);
    }

    /// The response to an administrator's request.
    JsonNode get(String path) {
        return get(path, admin);
    }

    /// @param token access token; null to send the request without one
    JsonNode get(String path, @Nullable String token) {
        return mall.get(path, token).expect(200).body();
    }

    Stream<JsonNode> content(String path) {
        return get(path).get("content").valueStream();
    }

    /// Checks that the remaining stock is right, and none of it held.
    void checkStock(String wine, int remaining) {
        check("bottles left", remaining, stock(wine, "onHand"));
        check("bottles held", 0, stock(wine, "held"));
        check("stock drift", 0, stock(wine, "drift"));
    }

    long stock(String wine, String field) {
        return get("/api/products/" + wine + "/stock").get(field).asLong();
    }

    /// Counts the customers who were sent exactly one email of each of these kinds.
    long received(Cohort cohort, String... kinds) {
        return cohort.customers().stream()
                .filter(customer -> sent(customer.email()).equals(sorted(kinds)))
                .count();
    }

    /// Like [#received], but leaves out the payment request, which a customer who pays at once may
    /// never get.
    long payersReceived(Cohort payers, String... kinds) {
        var requests = Set.of("PAYMENT_REQUEST", "RESERVED_AFTER_WAIT");
        return payers.customers().stream()
                .map(customer ->
                        sent(customer.email()).stream()
                                .filter(it -> !requests.contains(it))
                                .toList())
                .filter(sorted(kinds)::equals)
                .count();
    }

    private static List<String> sorted(String... kinds) {
        return Stream.of(kinds).sorted().toList();
    }

    /// The kinds of all emails to an address, sorted by name. Unsent ones are included, withdrawn
    /// ones are not, nor is the one that asks a new customer to confirm the address.
    List<String> sent(String address) {
        return content("/api/notifications?size=100&recipient=" + address)
                .filter(email -> !email.get("status").asString().equals("WITHDRAWN"))
                .filter(email -> !email.get("kind").asString().equals("EMAIL_CONFIRMATION"))
                .map(Demo::kind)
                .sorted()
                .toList();
    }

    private static String kind(JsonNode email) {
        var status = email.get("status").asString();
        return email.get("kind").asString() + (status.equals("SENT") ? "" : " " + status);
    }

    /// Returns when the order is paid or has ended.
    void payByCard(Customer customer, String order) {
        var path = "/api/orders/" + order;
        retry(
                () -> {
                    var response = mall.get(path, customer.accessToken());
                    return statusOf(response).equals("NOTPAYED")
                            ? mall.pay(path, customer.accessToken(), "tok_ok")
                            : response;
                },
                response ->
                        response.status() == 200
                                && !Set.of("PENDING", "PAYING").contains(statusOf(response)));
    }

    /// Saves a whole section of the merchant's settings.
    void saveSettings(String section, JsonNode value) {
        retry(
                        () -> {
                            var version =
                                    mall.get("/api/settings", admin).body().at("/settings/version");
                            var edit = Map.of("basedOn", version.asLong(0), "value", value);
                            return mall.put("/api/settings/" + section, admin, edit);
                        })
                .expect(200);
    }

    /// Starts each task in a thread of its own. The result fails if any of them does.
    static CompletableFuture<Void> start(List<Runnable> tasks) {
        return CompletableFuture.allOf(
                tasks.stream()
                        .map(it -> CompletableFuture.runAsync(it, Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new));
    }

    static String statusOf(MallResponse order) {
        return order.body().path("status").asString("");
    }

    /// Retries a request while the shop is down.
    static MallResponse retry(Supplier<MallResponse> request) {
        return retry(request, _ -> true);
    }

    /// Retries a request while the shop is down, and until the response is final.
    static MallResponse retry(Supplier<MallResponse> request, Predicate<MallResponse> isFinal) {
        var deadline = Instant.now().plus(TIMEOUT);
        while (Instant.now().isBefore(deadline)) {
            try {
                var response = request.get();
                if (response.status() < 500 && isFinal.test(response)) {
                    return response;
                }
            } catch (UncheckedIOException _) {
                // The gateway was killed with the service, if they share a process.
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        return request.get();
    }

    private record Check(String description, String expected, String actual) {

        boolean holds() {
            return expected.equals(actual);
        }
    }
}
