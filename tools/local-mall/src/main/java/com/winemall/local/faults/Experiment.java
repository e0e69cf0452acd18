package com.winemall.local.faults;

import static java.util.stream.Collectors.toSet;

import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.OrderRequest;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.components.Settings;
import com.winemall.local.country.Country;
import com.winemall.local.ports.Ports;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A few customers who buy one bottle after the other, once started and while the panel is open,
/// and the shop's audit beside them.
final class Experiment {

    private static final int CUSTOMERS = 5;
    private static final Duration BETWEEN_PURCHASES = Duration.ofSeconds(3);
    private static final Duration BETWEEN_AUDITS = Duration.ofSeconds(10);

    /// The open panel polls more often.
    private static final Duration OPEN_FOR = Duration.ofSeconds(15);

    /// Shorter than the lifetime of a customer's access token.
    private static final Duration VISIT = Duration.ofMinutes(10);

    private static final int UNITS = 100;

    /// The supplier delivers in time, unless it is slow.
    private static final Map<String, Object> REORDERED =
            Map.of("reorderPoint", UNITS / 2, "reorderQuantity", UNITS);

    /// How an attempt to buy a bottle ended.
    enum PurchaseResult {
        PAID,
        DECLINED,
        SOLD_OUT,

        /// Staff cancelled the order, or it timed out while the page was closed.
        CANCELLED,

        /// The order was accepted and is decided later.
        WAITING,

        /// There was no response, or an error. The customer tries again.
        FAILED
    }

    private final MallClient mall;
    private final AdminTokenCache admin;
    private final FaultInjector faults;
    private final Ports ports;
    private final Country country;
    private final Clock clock;
    private final BrokenRules rules = new BrokenRules();
    private final Map<PurchaseResult, Integer> purchases = new ConcurrentHashMap<>();
    private volatile Instant openUntil = Instant.MIN;
    private volatile boolean isOrdering;
    private @Nullable String wine;
    private @Nullable Visit visit;

    Experiment(
            MallClient mall,
            AdminTokenCache admin,
            FaultInjector faults,
            Settings settings,
            Clock clock) {
        this.admin = admin;
        this.mall = mall;
        this.faults = faults;
        this.ports = settings.ports();
        this.country = new Country(settings.country());
        this.clock = clock;
    }

    void start() {
        for (int number = 0; number < CUSTOMERS; number++) {
            int customer = number;
            Queue<OpenOrder> open = new ArrayDeque<>();
            repeat(() -> buy(customer, open), BETWEEN_PURCHASES);
        }
        repeat(this::audit, BETWEEN_AUDITS);
    }

    private void repeat(Runnable step, Duration pause) {
        Thread.startVirtualThread(() -> {
            while (true) {
                if (clock.instant().isBefore(openUntil)) {
                    step.run();
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        });
    }

    /// Called regularly while the panel is open.
    Results poll() {
        var now = clock.instant();
        isOrdering = isOrdering && now.isBefore(openUntil);
        openUntil = now.plus(OPEN_FOR);
        return new Results(isOrdering, new TreeMap<>(purchases), rules.count());
    }

    /// Starts or stops the customers. They do not start by themselves, because their orders stay in
    /// the shop.
    Results setOrdering(boolean isOn) {
        openUntil = clock.instant().plus(OPEN_FOR);
        isOrdering = isOn;
        return poll();
    }

    /// Places an order whose coupon step fails, for a wine of the shop if it has one in stock.
    CouponFailure failCouponStep() {
        var product =
                mall.get("/api/products", null)
                        .expect(200)
                        .body()
                        .get("content")
                        .valueStream()
                        .filter(it ->
                                it.get("available").asInt() > 0
                                        && it.path("packSize").asInt(1) > 0
                                        && !it.get("producer")
                                                .asString()
                                                .equals(OfferClient.PRODUCER))
                        .map(it -> it.get("id").asString())
                        .findFirst()
                        .orElseGet(this::wine);
        var available =
                mall.get("/api/products/" + product + "/stock", admin.get())
                        .expect(200)
                        .body()
                        .get("available")
                        .asInt();
        return new CouponFailure(
                place(0, OrderRequest.of(product, 1).withUnknownCoupon()).id(), product, available);
    }

    /// Orders even while earlier orders are pending, so that they pile up during an outage.
    private void buy(int customer, Queue<OpenOrder> open) {
        try {
            settle(open);
            if (isOrdering) {
                open.add(
                        place(
                                customer,
                                OrderRequest.of(wine(), 1).toSampleAddress(country, customer)));
                count(PurchaseResult.WAITING, 1);
            }
        } catch (UnexpectedResponseException | UncheckedIOException _) {
            count(PurchaseResult.FAILED, 1);
        }
    }

    /// Declined cards leave orders unpaid, so the customers soon reach their limits. New customers
    /// then take their place.
    private OpenOrder place(int customer, OrderRequest request) {
        for (boolean isRetry = false; ; isRetry = true) {
            var current = visit();
            var token = current.customers().get(customer).accessToken();
            var response = mall.post("/api/orders", token, request);
            if (isRetry
                    || !(response.hasCode("UNPAID_LIMIT_REACHED")
                            || response.hasCode("ORDERING_PAUSED"))) {
                return new OpenOrder(response.expect(202).body().get("id").asString(), token);
            }
            end(current);
        }
    }

    private synchronized void end(Visit limited) {
        if (limited.equals(visit)) {
            visit = null;
        }
    }

    /// Settles a customer's orders, oldest first, until one is still pending.
    private void settle(Queue<OpenOrder> open) {
        while (!open.isEmpty()) {
            var result = settle(open.element());
            if (result == PurchaseResult.WAITING) {
                return;
            }
            open.remove();
            count(PurchaseResult.WAITING, -1);
            count(result, 1);
        }
    }

    private PurchaseResult settle(OpenOrder order) {
        var response = mall.get(order.path(), order.token()).expect(200, 401);
        if (response.status() == 401) {
            // The token expired while the page was closed, and so did the unpaid order.
            return PurchaseResult.CANCELLED;
        }
        return switch (response.body().get("status").asString()) {
            case "PENDING" -> PurchaseResult.WAITING;
            case "NOTPAYED" -> pay(order);
            case "STOCK_OUT" -> PurchaseResult.SOLD_OUT;
            case "CANCELLED", "TIMEOUT" -> PurchaseResult.CANCELLED;
            // An earlier payment was accepted, but its response was lost.
            default -> PurchaseResult.PAID;
        };
    }

    private void count(PurchaseResult result, int change) {
        purchases.merge(result, change, Integer::sum);
    }

    private PurchaseResult pay(OpenOrder order) {
        var card = faults.areCardsDeclined() ? "tok_declined" : "tok_ok";
        var response = mall.pay(order.path(), order.token(), card);
        if (response.status() == 402) {
            return PurchaseResult.DECLINED;
        }
        response.expect(200, 202);
        return PurchaseResult.PAID;
    }

    private void audit() {
        try {
            var failing =
                    mall.get("/api/audit", admin.get()).brokenRules().stream()
                            .map(check -> check.get("name").asString())
                            .collect(toSet());
            rules.add(failing, faults.areAllReady(), clock.instant());
        } catch (UnexpectedResponseException | UncheckedIOException _) {
            // The audit is down itself. The panel shows when the last one was.
        }
    }

    private synchronized Visit visit() {
        var last = visit;
        if (last != null && clock.instant().isBefore(last.until())) {
            return last;
        }
        var customers = new CustomerFactory(ports, admin.get()).create(CUSTOMERS);
        var next = new Visit(clock.instant().plus(VISIT), customers);
        visit = next;
        return next;
    }

    private synchronized String wine() {
        if (wine == null) {
            wine = new OfferClient(mall, admin.get()).wine("House Red", UNITS, REORDERED);
        }
        return wine;
    }

    /// @param until when the tokens are refreshed
    private record Visit(Instant until, List<Customer> customers) {}

    /// @param id the order ID
    /// @param available the wine's stock before the order
    record CouponFailure(String id, String productId, int available) {}

    private record OpenOrder(String id, String token) {

        String path() {
            return "/api/orders/" + id;
        }
    }

    /// @param purchases how many ended how
    record Results(
            boolean ordering,
            Map<PurchaseResult, Integer> purchases,
            BrokenRules.AuditCount audit) {}
}
