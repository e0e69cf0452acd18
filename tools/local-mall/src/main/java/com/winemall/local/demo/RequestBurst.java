package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Sends two requests for each of thousands of customers at the same moment.
final class RequestBurst {

    private static final int CLICKS = 2;
    private static final int RETRIES_MAX = 60;
    private static final int UNAVAILABLE = 503;

    /// The maximum of concurrent requests: more would slow the local machine down.
    private static final int CONCURRENCY = 300;

    private final MallClient mall;
    private final String path;
    private final PrintWriter out;
    private final Queue<ClickResult> results = new ConcurrentLinkedQueue<>();
    private final AtomicInteger retries = new AtomicInteger();
    private final AtomicInteger connectionErrors = new AtomicInteger();
    private final Queue<String> lost = new ConcurrentLinkedQueue<>();

    /// @param path the endpoint that each customer posts to
    RequestBurst(MallClient mall, String path, PrintWriter out) {
        this.mall = mall;
        this.path = path;
        this.out = out;
    }

    /// All customers send two requests at the same time; returns when all have a response.
    void run(List<Customer> customers) throws InterruptedException {
        var permits = new Semaphore(CONCURRENCY);
        long startedAt = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var customer : customers) {
                for (int click = 0; click < CLICKS; click++) {
                    threads.execute(() -> {
                        permits.acquireUninterruptibly();
                        try {
                            click(customer);
                        } finally {
                            permits.release();
                        }
                    });
                }
            }
            threads.shutdown();
            while (!threads.awaitTermination(500, TimeUnit.MILLISECONDS)) {
                showProgress(customers.size());
            }
        }
        showProgress(customers.size());
        lost.stream().limit(5).forEach(problem -> out.println("  " + problem));
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        out.printf(
                "  %,d clicks in %.1f s, %,d retried (%,d after a broken "
                        + "connection): %,.0f responses per second%n",
                results.size() + retries.get(),
                seconds,
                retries.get(),
                connectionErrors.get(),
                (results.size() + retries.get() - connectionErrors.get()) / seconds);
        out.flush();
    }

    /// One result per customer with this outcome, sorted by number.
    List<ClickResult> withOutcome(String outcome) {
        Set<Customer> seen = new HashSet<>();
        return results.stream()
                .filter(result -> result.outcome().equals(outcome) && seen.add(result.customer()))
                .sorted(Comparator.comparingLong(ClickResult::number))
                .toList();
    }

    int responseCount() {
        return results.size();
    }

    /// Enters the sale. Retries the request when the entry queue or a 503 asks for it, and after a
    /// lost connection.
    private void click(Customer customer) {
        // The same key for each retry, so that it gets the response that was lost.
        Map<String, String> headers = new HashMap<>();
        headers.put("Idempotency-Key", UUID.randomUUID().toString());
        var problem = "";
        for (int attempt = 0; attempt <= RETRIES_MAX; attempt++) {
            long pause = 1;
            try {
                var response = mall.post(path, customer.accessToken(), Map.of(), headers);
                if (!shouldRetry(response)) {
                    results.add(ClickResult.of(customer, response));
                    return;
                }
                problem = response.status() + " " + response.body();
                pause = response.body().path("retryAfter").asLong(pause);
                if (response.body().has("ticket")) {
                    headers.put("Queue-Ticket", response.body().get("ticket").asString());
                }
            } catch (UncheckedIOException e) {
                connectionErrors.incrementAndGet();
                problem = e.getMessage() + ": " + e.getCause();
            }
            retries.incrementAndGet();
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(pause));
        }
        lost.add(problem);
    }

    private static boolean shouldRetry(MallResponse response) {
        return response.status() == UNAVAILABLE
                || response.body().path("outcome").asString("").equals("QUEUED");
    }

    private void showProgress(int customers) {
        Map<String, Long> counts =
                results.stream()
                        .collect(
                                Collectors.groupingBy(
                                        ClickResult::outcome, TreeMap::new, Collectors.counting()));
        out.printf(
                "  %,6d of %,d clicks completed; %s%n", results.size(), CLICKS * customers, counts);
        out.flush();
    }

    /// The response to one click.
    ///
    /// @param outcome the response's outcome or the problem's code
    /// @param number the admission number or waitlist position; 0 if there is none
    /// @param received the order's id or the coupon's code; empty if there is none
    record ClickResult(Customer customer, String outcome, long number, String received) {

        static ClickResult of(Customer customer, MallResponse response) {
            var body = response.body();
            var outcome = body.path("outcome").asString("");
            return new ClickResult(
                    customer,
                    outcome.isEmpty()
                            ? body.path("code").asString("" + response.status())
                            : outcome,
                    body.path("number").asLong(body.path("position").asLong(0)),
                    body.path("orderId").asString(body.path("couponCode").asString("")));
        }
    }

    /// Whether the results have the numbers 1 to `count`, in this order.
    static boolean areNumbered(List<ClickResult> results, long count) {
        var numbers = LongStream.rangeClosed(1, count).boxed().toList();
        return results.stream().map(ClickResult::number).toList().equals(numbers);
    }
}
