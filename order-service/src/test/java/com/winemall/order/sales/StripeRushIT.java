package com.winemall.order.sales;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.Client;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.providers.stripe.StripeShopTest;
import com.winemall.order.providers.stripe.StripeStub;
import com.winemall.test.TestClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// The winners of a release pay at once, through a stub that has Stripe's rate limits.
@StripeShopTest
@Tag("nightly")
class StripeRushIT {

    private static final Logger log = LoggerFactory.getLogger(StripeRushIT.class);

    private static final int WINNERS = 1_000;
    private static final Duration RUSH = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    @AutoClose private static StripeStub stripe;

    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private final JdbcClient jdbc;

    StripeRushIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) throws IOException {
        stripe = new StripeStub(Duration.ofMillis(300));
        registry.add("winemall.payments.stripe.url", stripe::url);
    }

    /// The deadline passes while most of them are still waiting, and every second card needs 3-D
    /// Secure.
    @Test
    void a_thousand_winners_who_press_pay_within_ten_seconds_all_pay_once() {
        var winners = winners();
        TestClock.RUNNING.advanceTo(firstDeadline().minus(RUSH.multipliedBy(3)));
        long start = System.nanoTime();

        var statuses = inBackground(() -> atOnce(WINNERS, i -> pay(i, winners.get(i))));
        commitStockUntilAllHavePaid();

        log.atInfo()
                .addKeyValue("seconds", Duration.ofNanos(System.nanoTime() - start).toSeconds())
                .addKeyValue("lookups", stripe.requestsTo(StripeStub.LOOKUP))
                .addKeyValue("rateLimited", stripe.rateLimited())
                .log("all winners have paid");
        assertThat(statuses.join()).isSubsetOf(200, 202);
        assertThat(stripe.authorizations()).hasSize(WINNERS).containsOnly("succeeded");
    }

    private record Winner(Client client, OrderId order) {}

    private List<Winner> winners() {
        var entries = "/api/sales/" + merchant.opened(plan().quantity(WINNERS)) + "/entries";
        var winners =
                Stream.generate(shop::newCustomer)
                        .limit(WINNERS)
                        .parallel()
                        .map(it ->
                                new Winner(
                                        it,
                                        it.post(entries, "{\"quantity\":1}").expect(201).orderId()))
                        .toList();
        var line = new PricedLine(merchant.wine, LocalizedText.of("Almaviva"), 30_000, 1);
        winners.forEach(it -> shop.saga.accept(it.order(), line, Shop.WINDOW));
        await().atMost(TIMEOUT).until(() -> countOf("NOTPAYED") == WINNERS);
        return winners;
    }

    /// Enters the card once.
    ///
    /// @return the HTTP status of the last response
    private int pay(int index, Winner winner) {
        LockSupport.parkNanos(RUSH.toNanos() * index / WINNERS);
        var card = index % 2 == 0 ? StripeStub.ACCEPTED_CARD : StripeStub.THREE_D_SECURE_CARD;
        var response = submit(winner, card);
        return response.status() == 402 && response.code().equals("PAYMENT_ACTION_REQUIRED")
                ? submit(winner, stripe.approve(winner.order())).status()
                : response.status();
    }

    /// Retries for as long as the shop is busy, as the storefront does.
    private static TestResponse submit(Winner winner, String token) {
        while (true) {
            var response = winner.client().pay(winner.order(), token);
            if (response.status() != 503 || !response.code().equals("SERVICE_UNAVAILABLE")) {
                return response;
            }
            LockSupport.parkNanos(
                    Duration.ofMillis(ThreadLocalRandom.current().nextLong(1_000, 3_000))
                            .toNanos());
        }
    }

    private void commitStockUntilAllHavePaid() {
        Set<OrderId> committed = new HashSet<>();
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .failFast("an order has expired", () -> countOf("TIMEOUT") > 0)
                .until(() -> {
                    shop.saga.received(PaymentAuthorized.class, _ -> true).stream()
                            .map(PaymentAuthorized::orderId)
                            .filter(committed::add)
                            .forEach(shop.saga::commitStock);
                    return countOf("PREPARING") == WINNERS;
                });
    }

    private Instant firstDeadline() {
        return jdbc.sql("select min(payment_due_at) from customer_order")
                .query(Instant.class)
                .single();
    }

    private long countOf(String status) {
        return jdbc.sql("select count(*) from customer_order where status = :status")
                .param("status", status)
                .query(Long.class)
                .single();
    }
}
