package com.winemall.local.faults;

import static java.util.stream.Collectors.toSet;

import com.winemall.local.client.Addresses;
import com.winemall.local.client.Customer;
import com.winemall.local.client.Customers;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.Offers;
import com.winemall.local.client.UnexpectedAnswer;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A few customers who buy one bottle after the other while the panel is open, and the shop's audit
/// beside them.
final class Experiment {

    private static final int CUSTOMERS = 5;
    private static final Duration BETWEEN_PURCHASES = Duration.ofSeconds(3);
    private static final Duration BETWEEN_AUDITS = Duration.ofSeconds(10);

    /// The open panel asks more often.
    private static final Duration OPEN_FOR = Duration.ofSeconds(15);

    /// Shorter than the lifetime of an administrator's access token.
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

        /// The order was accepted and is decided later.
        WAITING,

        /// There was no answer, or an error. The customer tries again.
        FAILED
    }

    private final MallClient mall;
    private final Faults faults;
    private final Clock clock;
    private final BrokenRules rules = new BrokenRules();
    private final Map<PurchaseResult, Integer> purchases = new ConcurrentHashMap<>();
    private volatile Instant openUntil = Instant.MIN;
    private @Nullable Visit visit;

    Experiment(MallClient mall, Faults faults, Clock clock) {
        this.mall = mall;
        this.faults = faults;
        this.clock = clock;
    }

    void start() {
        for (int number = 0; number < CUSTOMERS; number++) {
            int customer = number;
            repeat(() -> purchases.merge(buy(customer), 1, Integer::sum), BETWEEN_PURCHASES);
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
    Results look() {
        openUntil = clock.instant().plus(OPEN_FOR);
        return new Results(new TreeMap<>(purchases), rules.count());
    }

    private PurchaseResult buy(int customer) {
        try {
            var visit = visit();
            var token = visit.customers().get(customer).accessToken();
            var line = Map.of("productId", visit.wine(), "quantity", 1);
            var order =
                    mall.post(
                                    "/api/orders",
                                    token,
                                    Map.of("lines", List.of(line)),
                                    Map.of("Prefer", "wait=10"))
                            .expect(202)
                            .body();
            return switch (order.get("status").asString()) {
                case "NOTPAYED" -> pay(token, order.get("id").asString());
                case "STOCK_OUT" -> PurchaseResult.SOLD_OUT;
                default -> PurchaseResult.WAITING;
            };
        } catch (UnexpectedAnswer | UncheckedIOException _) {
            return PurchaseResult.FAILED;
        }
    }

    private PurchaseResult pay(String token, String order) {
        var card = faults.areCardsDeclined() ? "tok_declined" : "tok_ok";
        var answer = mall.pay("/api/orders/" + order, token, card);
        if (answer.status() == 402) {
            return PurchaseResult.DECLINED;
        }
        answer.expect(200, 202);
        return PurchaseResult.PAID;
    }

    private void audit() {
        try {
            var failing =
                    mall.get("/api/audit", visit().admin()).brokenRules().stream()
                            .map(check -> check.get("name").asString())
                            .collect(toSet());
            rules.add(failing, faults.areAllReady(), clock.instant());
        } catch (UnexpectedAnswer | UncheckedIOException _) {
            // The audit is down itself. The panel shows when the last one was.
        }
    }

    private synchronized Visit visit() {
        var last = visit;
        if (last != null && clock.instant().isBefore(last.until())) {
            return last;
        }
        var admin = mall.login(Addresses.ADMIN_EMAIL, Addresses.ADMIN_PASSWORD);
        var customers = Customers.make(CUSTOMERS, admin);
        var wine =
                last == null
                        ? new Offers(mall, admin).wine("Unlucky Cuvée", UNITS, REORDERED)
                        : last.wine();
        var next = new Visit(clock.instant().plus(VISIT), admin, customers, wine);
        visit = next;
        return next;
    }

    /// @param until the tokens are renewed
    /// @param admin an administrator's access token
    /// @param wine what they buy
    private record Visit(Instant until, String admin, List<Customer> customers, String wine) {}

    /// @param purchases how many ended how
    record Results(Map<PurchaseResult, Integer> purchases, BrokenRules.AuditCount audit) {}
}
