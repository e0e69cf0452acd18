package com.winemall.local.demo;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Customers who act at the same moment, and the last order of each.
final class Cohort {

    private final MallClient mall;
    private final List<Customer> customers;
    private final PrintWriter out;
    private final Map<Customer, Order> orders;

    private Cohort(
            MallClient mall,
            List<Customer> customers,
            Map<Customer, Order> orders,
            PrintWriter out) {
        this.mall = mall;
        this.customers = customers;
        this.orders = orders;
        this.out = out;
    }

    Cohort(MallClient mall, List<Customer> customers, PrintWriter out) {
        this(mall, customers, new ConcurrentHashMap<>(), out);
    }

    /// The customers whose last known order has this status.
    Cohort withOrderStatus(String status) {
        return of(customers.stream().filter(customer -> status.equals(status(customer))).toList());
    }

    Cohort first(int count) {
        return of(customers.stream().limit(count).toList());
    }

    Cohort without(Cohort others) {
        var subset = Set.copyOf(others.customers);
        return of(customers.stream().filter(customer -> !subset.contains(customer)).toList());
    }

    private Cohort of(List<Customer> some) {
        var subset = new ConcurrentHashMap<>(orders);
        subset.keySet().retainAll(some);
        return new Cohort(mall, some, subset, out);
    }

    int size() {
        return customers.size();
    }

    List<Customer> customers() {
        return customers;
    }

    Collection<Order> orders() {
        return orders.values();
    }

    long count(String status) {
        return orders().stream().filter(order -> order.status().equals(status)).count();
    }

    /// What the orders of this status cost together, in minor units.
    long total(String status) {
        return orders().stream()
                .filter(order -> order.status().equals(status))
                .mapToLong(Order::total)
                .sum();
    }

    /// All customers order one bottle.
    void orderConcurrently(String product) throws InterruptedException {
        Map<String, Object> body =
                Map.of("lines", List.of(Map.of("productId", product, "quantity", 1)));
        orders.clear();
        concurrently("ordered", customer -> order(customer, body));
    }

    private JsonNode order(Customer customer, Map<String, Object> body) {
        return mall.post("/api/orders", customer.accessToken(), body, Map.of("Prefer", "wait=10"))
                .expect(202)
                .body();
    }

    /// The customers backorder a bottle, one after the other.
    void placeBackorders(String product) {
        Map<String, Object> body =
                Map.of(
                        "lines",
                        List.of(Map.of("productId", product, "quantity", 1)),
                        "whenOutOfStock",
                        "BACKORDER");
        for (var customer : customers) {
            trySend(customer, buyer -> order(buyer, body));
        }
        showProgress("backordered", orders.size());
    }

    /// All customers pay, and retry while the shop or the payment provider is unavailable.
    ///
    /// @return how many were not rejected
    int payConcurrently() throws InterruptedException {
        return concurrently(
                "paid",
                customer ->
                        Demo.retry(() -> mall.pay(path(customer), customer.accessToken(), "tok_ok"))
                                .expect(200, 202)
                                .body());
    }

    /// Reads the orders that are PENDING or PAYING again.
    ///
    /// @return whether none is left
    boolean isSettled() {
        return hasNone("PENDING") && hasNone("PAYING");
    }

    /// Reads the orders of a status again.
    ///
    /// @return whether none is left
    boolean hasNone(String status) {
        for (var customer : withOrderStatus(status).customers) {
            var order = mall.get(path(customer), customer.accessToken()).expect(200).body();
            orders.put(customer, Order.of(order));
        }
        return count(status) == 0;
    }

    private int concurrently(String action, Function<Customer, JsonNode> call)
            throws InterruptedException {
        var completed = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var customer : customers) {
                threads.execute(() -> {
                    if (trySend(customer, call)) {
                        completed.incrementAndGet();
                    }
                });
            }
            threads.shutdown();
            while (!threads.awaitTermination(500, TimeUnit.MILLISECONDS)) {
                showProgress(action, completed.get());
            }
        }
        showProgress(action, completed.get());
        return completed.get();
    }

    private boolean trySend(Customer customer, Function<Customer, JsonNode> call) {
        try {
            orders.put(customer, Order.of(call.apply(customer)));
            return true;
        } catch (UnexpectedResponseException | UncheckedIOException e) {
            out.println("  " + e.getMessage());
            return false;
        }
    }

    private void showProgress(String action, int completed) {
        Map<String, Long> count =
                orders().stream()
                        .collect(Collectors.groupingBy(Order::status, Collectors.counting()));
        out.printf("  %s: %3d of %d; %s%n", action, completed, size(), count);
        out.flush();
    }

    private String path(Customer customer) {
        var order = orders.get(customer);
        return "/api/orders/" + (order == null ? "none" : order.id());
    }

    private String status(Customer customer) {
        var order = orders.get(customer);
        return order == null ? "NONE" : order.status();
    }

    /// @param total the order total, in minor units
    record Order(String id, String status, long total) {

        private static Order of(JsonNode order) {
            return new Order(
                    order.get("id").asString(),
                    order.get("status").asString(),
                    order.get("total").asLong());
        }
    }
}
