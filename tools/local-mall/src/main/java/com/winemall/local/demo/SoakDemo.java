package com.winemall.local.demo;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Component;
import com.winemall.local.components.JvmUsage;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import tools.jackson.databind.JsonNode;

/// Customers and staff use the shop in rounds, each with a release, a coupon campaign and a kill.
/// After each round the audit has to hold, and the processes that are never killed are measured.
public final class SoakDemo extends LocalDemo {

    /// The first round only loads code and fills pools. Some later rounds are compared with the
    /// last ones, and the two groups must not overlap.
    private static final int ROUNDS_COMPARED = 3;

    public static final int ROUNDS_MIN = 1 + 2 * ROUNDS_COMPARED;

    private static final int CUSTOMERS = 300;
    private static final int BOTTLES = 60;
    private static final Duration BETWEEN_CUSTOMERS = Duration.ofMillis(550);

    /// Pools and caches vary by this much without a leak.
    private static final int GROWTH_PERCENT_MAX = 10;

    private static final List<String> STAFF_PAGES =
            List.of(
                    "/api/orders?scope=all&newestFirst=true",
                    "/api/orders?scope=all&status=PREPARING",
                    "/api/notifications",
                    "/api/users?email=" + Administrator.EMAIL,
                    "/api/audit/findings");

    /// What a customer does with an order that has its bottles.
    private enum Behaviour {
        COLLECTS("COLLECTED"),
        PAYS("PREPARING"),
        IS_REFUNDED("CANCELLED"),
        CANCELS("CANCELLED"),
        NEVER_PAYS("NOTPAYED");

        private final String lastStatus;

        Behaviour(String lastStatus) {
            this.lastStatus = lastStatus;
        }
    }

    private final List<Component> victims;
    private final Consumer<Component> crash;
    private final Map<Component, List<JvmUsage>> usages = new LinkedHashMap<>();
    private final Map<String, Integer> visits = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> failures = new ConcurrentSkipListMap<>();

    /// @param victims the processes to kill, one per round
    /// @param survivors the JVMs that run through all rounds
    /// @param crash an action that kills a process and waits for its restart
    public SoakDemo(
            Ports ports,
            MallClient mall,
            String adminToken,
            List<Component> victims,
            List<Component> survivors,
            Consumer<Component> crash,
            PrintWriter out) {
        super(ports, mall.withRetries(), adminToken, out);
        this.victims = victims;
        this.crash = crash;
        survivors.forEach(component -> usages.put(component, new ArrayList<>()));
    }

    /// @param rounds the number of rounds of about three minutes; at least [#ROUNDS_MIN]
    /// @return whether all checks hold
    public boolean run(int rounds) throws InterruptedException {
        var startedAt = Instant.now();
        for (int round = 1; round <= rounds; round++) {
            var victim = victims.get((round - 1) % victims.size());
            step("Round %d of %d: killing %s.", round, rounds, victim.name());
            admin = mall.login(Administrator.EMAIL, Administrator.PASSWORD);
            runRound(victim);
            failures.forEach(
                    (failure, times) -> out.printf("  %d times so far: %s%n", times, failure));
            await(
                    "the audit passes",
                    "audit violations after round " + round,
                    0,
                    this::brokenRules);
            usages.forEach(
                    (component, all) -> all.add(JvmUsage.of(component.process().orElseThrow())));
        }
        step(
                "After %d minutes: %s",
                Duration.between(startedAt, Instant.now()).toMinutes(), visits);
        check("failed visits", 0, failures.values().stream().mapToInt(it -> it).sum());
        checkGrowth("live heap in MB", it -> it.liveHeap() >> 20);
        checkGrowth("threads", JvmUsage::threads);
        checkGrowth("connections and files", JvmUsage::openFiles);
        return finish();
    }

    private void runRound(Component victim) throws InterruptedException {
        var offers = new OfferClient(mall, admin);
        var shelf = offers.wine("Everyday", CUSTOMERS);
        var release = offers.release("Soak", offers.wine("Soak", BOTTLES), BOTTLES);
        var campaign = offers.campaign("Soak", CUSTOMERS);
        var customers = newCustomers(CUSTOMERS);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CUSTOMERS; i++) {
                var visit = new Visit(customers.get(i), i, shelf, release, campaign);
                threads.execute(() -> recordFailure(() -> visit(visit)));
                if (i == CUSTOMERS / 4) {
                    threads.execute(() -> recordFailure(() -> crash.accept(victim)));
                }
                TimeUnit.NANOSECONDS.sleep(BETWEEN_CUSTOMERS.toNanos());
            }
        }
        retry(() -> mall.post("/api/sales/" + release + "/close", admin, Map.of())).expect(200);
    }

    private void recordFailure(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            failures.merge(e.toString().replaceAll("[0-9a-f-]{32,36}", "…"), 1, Integer::sum);
        }
    }

    /// Every second customer enters the release, and the others order from the shelf. Each keeps a
    /// page open meanwhile, and a member of staff looks at the console.
    private void visit(Visit visit) {
        var page = mall.connect("/api/orders/live", visit.token()).join();
        try {
            retry(() -> mall.get("/api/products?q=merlot", visit.token())).expect(200);
            var staffPage = STAFF_PAGES.get(visit.number() % STAFF_PAGES.size());
            retry(() -> mall.get(staffPage, admin)).expect(200);
            var order = visit.number() % 2 == 0 ? enter(visit) : order(visit);
            var behaviour = Behaviour.values()[visit.number() % Behaviour.values().length];
            if (!order.isEmpty()) {
                act(behaviour, visit.customer(), order);
            }
            visits.merge(order.isEmpty() ? "CAME_TOO_LATE" : behaviour.name(), 1, Integer::sum);
        } finally {
            page.abort();
        }
    }

    /// Returns the id of the order, or an empty text if the release is sold out.
    private String enter(Visit visit) {
        var entry = postOnce("/api/sales/" + visit.release() + "/entries", visit, Map.of());
        return entry.hasCode("SOLD_OUT") ? "" : entry.expect(201).body().get("orderId").asString();
    }

    private String order(Visit visit) {
        Map<String, Object> order = new HashMap<>();
        order.put("lines", List.of(Map.of("productId", visit.shelf(), "quantity", 1)));
        if (visit.number() % 4 == 1) {
            var claims = "/api/coupon-campaigns/" + visit.campaign() + "/claims";
            var claim = postOnce(claims, visit, Map.of()).expect(201);
            order.put("promoCode", claim.body().get("couponCode").asString());
        }
        return postOnce("/api/orders", visit, order).expect(202).body().get("id").asString();
    }

    private MallClient.MallResponse postOnce(String path, Visit visit, Map<String, Object> body) {
        var key = Map.of("Idempotency-Key", Integer.toHexString(path.hashCode()));
        return retry(() -> mall.post(path, visit.token(), body, key));
    }

    /// A retried request is rejected if its first response was lost, so only the status of the
    /// order tells whether the steps have worked.
    private void act(Behaviour behaviour, Customer customer, String order) {
        var path = "/api/orders/" + order;
        var token = customer.accessToken();
        orderIn("NOTPAYED", path, token);
        if (Set.of(Behaviour.COLLECTS, Behaviour.PAYS, Behaviour.IS_REFUNDED).contains(behaviour)) {
            payByCard(customer, order);
        }
        switch (behaviour) {
            case COLLECTS -> {
                retry(() -> mall.post(path + "/readiness", admin, Map.of()));
                var code = orderIn("READY", path, token).get("pickupCode").asString();
                var collection = Map.of("code", code, "identityChecked", true);
                retry(() -> mall.post(path + "/collection", admin, collection));
            }
            case IS_REFUNDED ->
                    retry(() ->
                            mall.post(path + "/cancellation", admin, Map.of("reason", "Corked")));
            case CANCELS -> retry(() -> mall.post(path + "/cancellation", token, Map.of()));
            case PAYS, NEVER_PAYS -> {}
        }
        orderIn(behaviour.lastStatus, path, token);
    }

    /// Waits until the order has this status, and returns it.
    private JsonNode orderIn(String status, String path, String token) {
        var order = retry(() -> mall.get(path, token), it -> statusOf(it).equals(status));
        if (!statusOf(order).equals(status)) {
            throw new IllegalStateException("an order is " + statusOf(order) + ", not " + status);
        }
        return order.body();
    }

    private long brokenRules() {
        return retry(() -> mall.get("/api/audit", admin)).brokenRules().size();
    }

    /// A leak raises the lowest value of several rounds, and a busy moment does not.
    private void checkGrowth(String description, ToLongFunction<JvmUsage> figure) {
        step("After each round, the %s:", description);
        usages.forEach((component, all) -> {
            var values = all.stream().map(figure::applyAsLong).toList();
            out.printf("  %-22s %s%n", component.name(), values);
            long early = lowest(values.subList(1, values.size()));
            long late = lowest(values.reversed());
            check(
                    "%s of %s within %d %%"
                            .formatted(description, component.name(), GROWTH_PERCENT_MAX),
                    100 * late <= (100 + GROWTH_PERCENT_MAX) * early);
        });
    }

    private static long lowest(List<Long> values) {
        return values.stream().limit(ROUNDS_COMPARED).min(Long::compare).orElseThrow();
    }

    /// @param number the customer's index in the round, which determines their behaviour
    private record Visit(
            Customer customer, int number, String shelf, String release, String campaign) {

        String token() {
            return customer.accessToken();
        }
    }
}
