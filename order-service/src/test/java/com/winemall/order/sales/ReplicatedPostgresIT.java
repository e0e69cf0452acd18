package com.winemall.order.sales;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.sales.SalePlanJson.plan;
import static java.util.Collections.frequency;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import com.winemall.test.BackendsInitializer;
import com.winemall.test.ReplicatedPostgres;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.transaction.support.TransactionOperations;

/// The service on a PostgreSQL with TLS 1.3 and a synchronous replica. The failover uses up the
/// replica, so its test has the last name.
@OrderServiceTest
@ContextConfiguration(
        initializers = {BackendsInitializer.class, ReplicatedPostgresIT.Replicated.class})
@DirtiesContext
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag("nightly")
@Tag("replicated")
class ReplicatedPostgresIT {

    private static final Duration TARGET = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int WRITERS = 4;

    @Autowired private ReplicatedPostgres postgres;
    @Autowired private OrderChangeService orderChanges;

    @Autowired private TransactionOperations transaction;
    @Autowired private PostgresPubSub notifications;
    @Autowired private Probe probe;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private volatile boolean isSelling = true;

    ReplicatedPostgresIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    /// Each commit stores the outcome of one order, of which all instances are notified.
    @Test
    void commits_of_orders_wait_for_the_replica_together() {
        assertThat(commitsWaitingForReplica(() -> {})).isEqualTo(WRITERS);
    }

    /// This is why the changes of orders are announced only after their commit (ADR 10).
    @Test
    void commits_with_a_notification_wait_for_the_replica_one_after_the_other() {
        Runnable notify = () -> notifications.sendWithCommit("unheard", List.of("changed"));

        // The one that waits for the replica may be a heartbeat of the service.
        assertThat(commitsWaitingForReplica(notify)).isLessThanOrEqualTo(1);
    }

    @Test
    void selling_goes_on_after_a_silent_primary_was_replaced_and_nothing_confirmed_is_lost() {
        var release = merchant.opened(plan().quantity(1_000));
        var lottery = merchant.created(plan().safeguard("lotteryWindow", "PT10M"));
        merchant.awaitStored(lottery, "OPEN");
        var orders = new Buyers(202, it -> it.order(Shop.ALMAVIVA, 1));
        var admissions = new Buyers(201, it -> enter(release, it));
        var lots = new Buyers(202, it -> enter(lottery, it));
        var all = List.of(orders, admissions, lots);
        Map<String, Duration> outages = new TreeMap<>();

        try {
            await().atMost(TIMEOUT)
                    .until(() -> all.stream().allMatch(it -> it.confirmed.size() >= 30));
            var silent = Instant.now();
            postgres.failOver();
            var replaced = Instant.now();

            outages.put("orders", Duration.between(silent, orders.awaitOneSentAfter(replaced)));
            shop.paymentRequested();
            outages.put("outcomes", Duration.between(silent, Instant.now()));
            awaitNotification();
            outages.put("notifications", Duration.between(silent, Instant.now()));
            outages.put(
                    "admissions", Duration.between(silent, admissions.awaitOneSentAfter(replaced)));
            outages.put("lots", Duration.between(silent, lots.awaitOneSentAfter(replaced)));
        } finally {
            isSelling = false;
        }
        all.forEach(it -> it.running.join());

        System.out.printf(
                "working again after the primary went silent: %s; confirmed: %d orders, %d admissions, %d lots%n",
                outages,
                orders.confirmed.size(),
                admissions.confirmed.size(),
                lots.confirmed.size());
        assertThat(outages.values()).allMatch(it -> it.compareTo(TARGET) < 0);
        assertThat(ids("select customer_id from customer_order"))
                .containsAll(orders.customers())
                .containsAll(admissions.customers());
        assertThat(ids("select person from admission where state = 'ADMITTED'"))
                .containsAll(admissions.customers());
        assertThat(ids("select person from lot")).containsAll(lots.customers());
        assertThat(jdbc.sql("select count(*) from database_data_loss").query(Long.class).single())
                .isZero();
    }

    /// Lets all writers commit while the replica is cut off, and counts those that wait for it. The
    /// others wait for the lock of `NOTIFY`, whose wait event is `object`.
    private int commitsWaitingForReplica(Runnable alsoInTransaction) {
        var orders = Stream.generate(this::newOrder).limit(WRITERS).toList();
        orderChanges.insertWithOutboxEvents(orders);
        Queue<Integer> sessions = new ConcurrentLinkedQueue<>();
        var disconnected =
                new CompletableFuture<Void>().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        Runnable beforeCommit =
                () -> {
                    alsoInTransaction.run();
                    sessions.add(jdbc.sql("select pg_backend_pid()").query(Integer.class).single());
                    disconnected.join();
                };
        var writers =
                inBackground(
                        () -> atOnce(WRITERS, i -> complete(orders.get(i).id(), beforeCommit)));
        await().atMost(TIMEOUT).until(() -> sessions.size() == WRITERS);

        postgres.disconnectReplica();
        try {
            disconnected.complete(null);
            var waits =
                    await().until(
                                    () -> postgres.waitEventsOf(sessions),
                                    it ->
                                            frequency(it, "SyncRep") + frequency(it, "object")
                                                    == WRITERS);
            return frequency(waits, "SyncRep");
        } finally {
            postgres.reconnectReplica();
            writers.join();
        }
    }

    private OrderId complete(OrderId id, Runnable beforeCommit) {
        orderChanges.changeAll(
                Set.of(id),
                batch -> {
                    batch.get(id).apply(Shop.completed(id, 0, 0, Duration.ofHours(1)));
                    assertThat(batch.ordersToNotifyAbout()).hasSize(1);
                    beforeCommit.run();
                });
        return id;
    }

    private Order newOrder() {
        var lines =
                Shop.LINES.stream()
                        .map(it -> LineItem.ordered(it.productId(), it.quantity(), null))
                        .toList();
        return Order.placed(
                new OrderId(UUID.randomUUID()),
                new CustomerId(UUID.randomUUID()),
                lines,
                WhenOutOfStock.CANCEL,
                Checkout.NONE,
                null,
                OrderTimes.STANDARD,
                TestClock.now());
    }

    private void awaitNotification() {
        await().atMost(TIMEOUT)
                .until(() -> {
                    transaction.executeWithoutResult(
                            _ -> notifications.sendAfterCommit(probe.channel(), List.of("hello")));
                    return probe.hasReceived;
                });
    }

    private static TestResponse enter(SaleId release, Client customer) {
        return customer.post("/api/sales/" + release + "/entries", "{\"quantity\":1}");
    }

    private List<UUID> ids(String query) {
        return jdbc.sql(query).query(UUID.class).list();
    }

    /// New customers who send one kind of request, three at a time.
    private final class Buyers {

        private final Queue<Confirmed> confirmed = new ConcurrentLinkedQueue<>();
        private final CompletableFuture<?> running;

        Buyers(int success, Function<Client, TestResponse> request) {
            running =
                    inBackground(() ->
                            atOnce(
                                    3,
                                    buyer -> {
                                        await().forever()
                                                .pollInSameThread()
                                                .pollInterval(Duration.ofMillis(100))
                                                .until(() -> {
                                                    buy(success, request);
                                                    return !isSelling;
                                                });
                                        return buyer;
                                    }));
        }

        private void buy(int success, Function<Client, TestResponse> request) {
            var sent = Instant.now();
            var response = request.apply(shop.newCustomer());
            if (response.status() != 503) {
                confirmed.add(
                        new Confirmed(response.expect(success).caller(), sent, Instant.now()));
            }
        }

        /// Returns when the first such request was confirmed.
        Instant awaitOneSentAfter(Instant time) {
            return await().atMost(TIMEOUT)
                    .failFast(() -> {
                        running.getNow(null);
                    })
                    .until(
                            () ->
                                    confirmed.stream()
                                            .filter(it -> it.sent().isAfter(time))
                                            .findFirst(),
                            Optional::isPresent)
                    .orElseThrow()
                    .answered();
        }

        List<UUID> customers() {
            return confirmed.stream().map(it -> it.customer().value()).toList();
        }
    }

    private record Confirmed(CustomerId customer, Instant sent, Instant answered) {}

    static final class Probe implements ChannelListener {

        private volatile boolean hasReceived;

        @Override
        public String channel() {
            return "probe";
        }

        @Override
        public void received(String notice) {
            hasReceived = true;
        }
    }

    static final class Replicated
            implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            var postgres = ReplicatedPostgres.start();
            var beans = (DefaultListableBeanFactory) context.getBeanFactory();
            beans.registerSingleton("postgres", postgres);
            beans.registerDisposableBean("postgres", postgres::close);
            beans.registerSingleton("probe", new Probe());
            TestPropertyValues.of("spring.datasource.url=" + postgres.freshDatabase())
                    .applyTo(context);
        }
    }
}
