package com.winemall.order.sales;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.Shop.WINDOW;
import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.SaleNotice.SaleCancelled;
import com.winemall.contracts.order.SaleNotice.WaitlistClosed;
import com.winemall.contracts.order.WaitlistJoined;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.order.AnotherInstance;
import com.winemall.order.Client;
import com.winemall.order.EarlierSales;
import com.winemall.order.InMemoryStockClient;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.ShortenedTimeouts;
import com.winemall.order.TestResponse;
import com.winemall.order.live.GatewayFeed;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.sales.core.sale.SaleTimes;
import com.winemall.order.sales.release.EntryHistoryRepository;
import com.winemall.order.sales.release.EntryWarmUpJob;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@OrderServiceTest
class ReleaseSaleIT {

    private static final long PRICE = 9_000;
    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired private HousekeepingJob housekeeping;
    @Autowired private PoolScriptClient scripts;
    private final JdbcClient jdbc;
    private final Counter liveReads;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private final Saga saga;
    private final Client admin;
    private final Client visitor;
    private final Warehouse warehouse;
    private final ProductId wine;
    private final List<TestTopic<?>> topics = new ArrayList<>();

    ReleaseSaleIT(@LocalServerPort int port, JdbcClient jdbc, MeterRegistry meters) {
        this.jdbc = jdbc;
        liveReads = meters.get("winemall.live.reads").counter();
        shop = new Shop(port);
        saga = shop.saga;
        admin = shop.admin;
        visitor = shop.visitor;
        merchant = new Merchant(admin, jdbc);
        warehouse = merchant.warehouse;
        wine = merchant.wine;
    }

    @AfterEach
    void close() {
        topics.forEach(TestTopic::close);
    }

    // Many customers at once.

    @Test
    void concurrent_buyers_get_all_units_once() {

        var sale = merchant.opened(plan().quantity(100));
        var customers = Stream.generate(this::newGuest).limit(400).toList();

        var responses = enterConcurrently(customers, sale, 2);

        var admitted = responses.stream().filter(response -> response.status() == 201).toList();
        assertThat(admitted.stream().map(response -> response.number("number")))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 100).boxed().toList());
        assertThat(admitted.stream().map(TestResponse::caller).distinct()).hasSize(100);
        assertThat(admitted.stream().map(response -> response.text("orderId")).distinct())
                .hasSize(100);
        assertThat(responses)
                .filteredOn(response -> response.status() != 201)
                .extracting(TestResponse::code)
                .isSubsetOf("SOLD_OUT", "ALREADY_ENTERED");
        assertThat(awaitPlaced(100, sale))
                .extracting(OrderPlaced::orderId)
                .containsExactlyInAnyOrderElementsOf(
                        admitted.stream().map(TestResponse::orderId).toList());
        assertThat(history(sale, "ADMITTED").number("/page/totalElements")).isEqualTo(100);
        await().until(() -> history(sale, "SOLD_OUT").number("/page/totalElements") == 300);
        assertThat(merchant.view(sale).text("status")).isEqualTo("SOLD_OUT");
        assertThat(merchant.view(sale).number("remaining")).isZero();
        var statistics = visitor.get("/api/sales/" + sale + "/statistics");
        assertThat(statistics.number("requests")).isGreaterThanOrEqualTo(800);
        assertThat(statistics.number("admitted")).isEqualTo(100);
        assertThat(statistics.number("soldOut")).isPositive();
        assertThat(statistics.number("paid")).isZero();
        assertThat(statistics.number("/series/0/requests")).isPositive();
        assertUnits(sale, 100, 0, 100, 0, 0);
        admitted.forEach(response -> saga.cancel(response.orderId(), CancelReason.STOCK_LOST));
        await().until(() -> merchant.view(sale).number("remaining") == 100);
        assertUnits(sale, 100, 100, 0, 0, 0);
    }

    @Test
    void an_admitted_entry_is_an_order_of_the_sale() {

        var sale = merchant.opened(plan().quantity(3).perCustomer(2));
        var guest = newGuest();

        var entry = enter(sale, guest, 2);

        entry.expect(201);
        assertThat(entry.text("outcome")).isEqualTo("ADMITTED");
        assertThat(entry.number("number")).isEqualTo(1);
        var placed = saga.await(OrderPlaced.class, it -> sale.equals(it.saleId()));
        assertThat(placed.orderId()).isEqualTo(entry.orderId());
        assertThat(placed.customerId()).isEqualTo(guest.id());
        assertThat(placed.lines()).containsExactly(new OrderLine(wine, 2));
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.CANCEL);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofMinutes(5));
        var order = guest.get(entry.orderId());
        assertThat(order.text("saleId")).isEqualTo(sale.toString());
        assertThat(order.text("status")).isEqualTo("PENDING");
        var mine = me(sale, guest);
        assertThat(mine.orderId()).isEqualTo(entry.orderId());
        assertThat(mine.number("number")).isEqualTo(1);
        assertThat(mine.text("receipt")).isNotEmpty();
        var history = history(sale, "ADMITTED");
        assertThat(history.text("/content/0/customerId")).isEqualTo(guest.id().toString());
        assertThat(history.text("/content/0/orderId")).isEqualTo(entry.text("orderId"));
        assertThat(history.number("/content/0/number")).isEqualTo(1);
    }

    @Test
    void the_same_request_gets_the_same_response() {
        var sale = merchant.opened(plan().quantity(10).perCustomer(2));
        var guest = newGuest();

        var responses = atOnce(20, _ -> enter(sale, guest.withKey("once")));

        assertThat(responses.stream().map(TestResponse::status).distinct()).containsExactly(201);
        assertThat(responses.stream().map(TestResponse::orderId).distinct()).hasSize(1);
        assertThat(responses.stream().map(response -> response.number("number")).distinct())
                .containsExactly(1L);
        assertThat(enter(sale, guest.withKey("once"), 2).code())
                .isEqualTo("IDEMPOTENCY_KEY_REUSED");
        var other = enter(sale, guest.withKey("twice"));
        assertThat(other.code()).isEqualTo("ALREADY_ENTERED");
        assertThat(other.text("orderId")).isEqualTo(responses.getFirst().text("orderId"));
        assertThat(enter(sale, guest.withKey("x".repeat(256))).code()).isEqualTo("INVALID_REQUEST");
    }

    @Test
    void ineligible_customers_are_rejected_and_counted() {

        var sale = merchant.opened(plan().quantity(10));
        var account = newGuest();
        var guest =
                account.withToken(
                        TestTokens.secondAccount(account.id(), TestClock.now().plusSeconds(60)));
        enter(sale, newGuest()).expect(201);

        var response = enter(sale, guest);

        response.assertProblem(403, "INELIGIBLE");
        assertThat(statistic(sale, "ineligible")).isEqualTo(1);
        assertThat(statistic(sale, "requests")).isEqualTo(2);
        awaitHistory(sale, account, "INELIGIBLE");
    }

    @Test
    void an_account_does_not_count_in_sales_that_opened_before_its_period() {
        var sale = merchant.opened(plan().quantity(10));
        var now = TestClock.now();
        var guest = newGuest();
        var tooLate = guest.withToken(TestTokens.secondAccount(guest.id(), now.plusSeconds(60)));
        var inTime = guest.withToken(TestTokens.secondAccount(guest.id(), now.minusSeconds(3600)));

        assertThat(enter(sale, tooLate).code()).isEqualTo("INELIGIBLE");
        enter(sale, inTime).expect(201);
    }

    // Returned units.

    @Test
    void a_returned_unit_goes_to_the_first_on_the_waitlist() {

        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var first = newGuest();
        var second = newGuest();
        var third = newGuest();
        var entry = enter(sale, first);
        assertThat(enter(sale, second).number("position")).isEqualTo(1);
        assertThat(enter(sale, third).number("position")).isEqualTo(2);
        enter(sale, second).expect(202);
        assertThat(merchant.view(sale).number("waiting")).isEqualTo(2);
        var page = page(second);
        var behind = page(third);

        saga.cancel(entry.orderId(), CancelReason.STOCK_LOST);

        var placed = saga.await(OrderPlaced.class, it -> it.customerId().equals(second.id()));
        assertThat(placed.saleId()).isEqualTo(sale);
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.BACKORDER);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofHours(24));
        page.awaitFrame("position", sale, "ADMITTED");
        page.close();
        var position = behind.awaitFrame("position", sale, "WAITLISTED").get("position");
        assertThat(position.asInt()).isEqualTo(1);
        behind.close();
        var mine = me(sale, second);
        assertThat(mine.text("outcome")).isEqualTo("ADMITTED");
        assertThat(mine.number("number")).isEqualTo(2);
        assertThat(mine.orderId()).isEqualTo(placed.orderId());
        assertThat(me(sale, third).number("position")).isEqualTo(1);
        assertThat(me(sale, first).code()).isEqualTo("ENTRY_NOT_FOUND");
        awaitHistory(sale, second, "WAITLISTED");
        awaitHistory(sale, second, "ADMITTED");
        saga.cancel(placed.orderId(), CancelReason.CUSTOMER_REQUEST);
        awaitAdmission(sale, third);
        assertUnits(sale, 1, 0, 1, 0, 0);
    }

    @Test
    void a_unit_that_was_sold_at_the_pos_does_not_go_to_the_waitlist() {
        var sale = merchant.opened(plan().quantity(2).withWaitlist());
        var older = enter(sale, newGuest());
        var newer = enter(sale, newGuest());
        var next = newGuest();
        enter(sale, next).expect(202);
        enter(sale, newGuest()).expect(202);

        open(Topics.ORDER_REPLIES)
                .send(new AllotmentSoldAtPos(new CommandId(sale + "/taken/1"), sale, 1));
        await().until(() -> merchant.view(sale).number("quantity") == 1);
        saga.cancel(newer.orderId(), CancelReason.SOLD_AT_POS);
        saga.cancel(older.orderId(), CancelReason.STOCK_LOST);

        saga.await(OrderPlaced.class, it -> it.customerId().equals(next.id()));
        await().untilAsserted(() ->
                assertThat(shop.admin.get("/api/sales/" + sale + "/audit").number("drift"))
                        .isZero());
        assertThat(merchant.view(sale).number("waiting")).isEqualTo(1);
        assertThat(merchant.view(sale).number("remaining")).isZero();
    }

    @Test
    void a_sale_has_its_own_time_to_pay_for_customers_from_its_waitlist() {
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var first = newGuest();
        var second = newGuest();
        assertThat(merchant.view(sale).text("paymentWindow")).isEqualTo("PT24H");
        assertThat(merchant.change(sale, "{\"paymentWindow\":\"PT90M\"}").text("paymentWindow"))
                .isEqualTo("PT1H30M");
        var entry = enter(sale, first);
        enter(sale, second);

        saga.cancel(entry.orderId(), CancelReason.STOCK_LOST);

        saga.await(entry.orderId(), OrderPlaced.class);
        // The second message is resent from the stored order.
        var order =
                saga.await(OrderPlaced.class, it -> it.customerId().equals(second.id())).orderId();
        TestClock.RUNNING.advance(OrderTimes.STANDARD.outcomeTimeout());
        saga.await(2, order, OrderPlaced.class);
        assertThat(placedOf(sale))
                .extracting(OrderPlaced::customerId, OrderPlaced::paymentWindow, OrderPlaced::zone)
                .containsExactlyInAnyOrder(
                        tuple(first.id(), Duration.ofMinutes(5), "Asia/Seoul"),
                        tuple(second.id(), Duration.ofMinutes(90), "Asia/Seoul"));
    }

    @Test
    void a_customer_leaves_the_waitlist_and_the_others_move_up() {
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var admitted = newGuest();
        var second = newGuest();
        var third = newGuest();
        enter(sale, admitted);
        enter(sale, second);
        enter(sale, third);
        var otherTab = page(second);

        var left = leave(sale, second);

        left.expect(204);
        otherTab.awaitFrame("position", sale, "LEFT");
        otherTab.close();
        assertThat(me(sale, second).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertThat(me(sale, third).number("position")).isEqualTo(1);
        assertThat(merchant.view(sale).number("waiting")).isEqualTo(1);
        for (var guest : List.of(second, admitted, newGuest())) {
            leave(sale, guest).assertProblem(404, "NOT_WAITING");
        }
        assertThat(leave(new SaleId(UUID.randomUUID()), second).code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(enter(sale, second).number("position")).isEqualTo(2);
        assertUnits(sale, 1, 0, 1, 0, 0);
    }

    @Test
    void a_deleted_account_loses_its_position_on_the_waitlist_and_the_others_move_up() {
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var admitted = newGuest();
        var gone = newGuest();
        var next = newGuest();
        var entry = enter(sale, admitted);
        enter(sale, gone);
        enter(sale, next);

        var users = open(Topics.USER_EVENTS);
        var deleted = new CustomerDeleted(gone.id(), 2, TestClock.now());
        users.send(deleted);
        users.send(deleted);
        await().untilAsserted(() -> assertThat(me(sale, next).number("position")).isEqualTo(1));
        saga.cancel(entry.orderId(), CancelReason.STOCK_LOST);

        awaitAdmission(sale, next);
        assertThat(me(sale, gone).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertUnits(sale, 1, 0, 1, 0, 0);
    }

    @Test
    void without_a_waitlist_a_returned_unit_is_for_the_next_customer() {
        var sale = merchant.opened(plan().quantity(1));
        var first = newGuest();
        var entry = enter(sale, first);
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SOLD_OUT");

        toPay(entry.orderId(), first);
        TestClock.RUNNING.advance(WINDOW);
        first.awaitStatus(entry.orderId(), "TIMEOUT");
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SOLD_OUT");
        saga.cancel(entry.orderId(), CancelReason.PAYMENT_TIMEOUT);

        await().until(() -> merchant.view(sale).number("remaining") == 1);
        assertThat(merchant.view(sale).text("status")).isEqualTo("OPEN");
        var again = enter(sale, first);
        again.expect(201);
        assertThat(again.number("number")).isEqualTo(2);
        assertThat(again.orderId()).isNotEqualTo(entry.orderId());
        assertThat(statistic(sale, "timedOut")).isEqualTo(1);
    }

    @Test
    void paid_units_count_for_the_limit_until_they_are_refunded() {
        var sale = merchant.opened(plan().quantity(5).perCustomer(2));
        var guest = newGuest();
        var entry = enter(sale, guest);
        shop.pay(toPay(entry.orderId(), guest), guest);

        assertUnits(sale, 5, 4, 0, 1, 0);
        assertThat(statistic(sale, "paid")).isEqualTo(1);
        var second = enter(sale, guest);
        second.expect(201);
        shop.pay(toPay(second.orderId(), guest), guest);
        assertThat(enter(sale, guest).code()).isEqualTo("ALREADY_ENTERED");
        guest.post(entry.orderId(), "cancellation");
        assertThat(enter(sale, guest).code()).isEqualTo("ALREADY_ENTERED");
        saga.cancel(entry.orderId(), CancelReason.CUSTOMER_REQUEST);
        await().until(() -> merchant.view(sale).number("remaining") == 4);
        enter(sale, guest).expect(201);
        assertUnits(sale, 5, 3, 1, 1, 0);
        assertThat(statistic(sale, "cancelled")).isEqualTo(1);
    }

    @Test
    void a_unit_that_is_refunded_and_resold_is_counted_once() {
        var sale = merchant.opened(plan().quantity(5));
        var first = newGuest();
        var refunded = enter(sale, first);
        shop.pay(toPay(refunded.orderId(), first), first);
        await().until(() -> statistic(sale, "unitsSold") == 1);

        first.post(refunded.orderId(), "cancellation");
        saga.cancel(refunded.orderId(), CancelReason.CUSTOMER_REQUEST);
        await().until(() -> merchant.view(sale).number("remaining") == 5);
        assertThat(statistic(sale, "unitsSold")).isZero();

        var second = newGuest();
        shop.pay(toPay(enter(sale, second).orderId(), second), second);
        assertUnits(sale, 5, 4, 0, 1, 0);
        assertThat(statistic(sale, "unitsSold")).isEqualTo(1);
    }

    // The entry queue.

    @Test
    void arrivals_above_the_rate_get_a_ticket_of_the_entry_queue() {
        var sale = openedInRedis(plan().quantity(10).arrivalsPerSecond(1));
        var guests = Stream.generate(this::newGuest).limit(6).toList();

        // A batch arrives within one moment, and its last customer has to wait for five seconds.
        var replies = batch(guests.stream().map(it -> batched(sale, it.token())).toList());

        assertThat(replies)
                .extracting(it -> it.at("/response/status").asInt())
                .containsExactly(201, 202, 202, 202, 202, 202);
        var next = JSON.readTree(replies.at("/1/response/body").asString());
        assertThat(next.path("outcome").asString()).isEqualTo("QUEUED");
        assertThat(next.path("position").asInt()).isEqualTo(1);
        assertThat(next.path("retryAfter").asInt()).isEqualTo(1);
        var guest = guests.getLast();
        var ticket =
                JSON.readTree(replies.at("/5/response/body").asString()).path("ticket").asString();
        assertThat(me(sale, guest).text("ticket")).isEqualTo(ticket);
        var queued = enter(sale, guest.with("Queue-Ticket", ticket)).expect(202);
        assertThat(queued.text("outcome")).isEqualTo("QUEUED");
        assertThat(queued.header("Retry-After")).isEqualTo(queued.text("retryAfter"));
        assertThat(enter(sale, newGuest().with("Queue-Ticket", ticket)).code())
                .isEqualTo("INVALID_TICKET");
        assertThat(enter(sale, guest.with("Queue-Ticket", "forged")).code())
                .isEqualTo("INVALID_TICKET");
        awaitAsTimePasses()
                .until(() -> enter(sale, guest.with("Queue-Ticket", ticket)).status() == 201);
        assertThat(statistic(sale, "queued")).isEqualTo(5);
    }

    // Opening and closing.

    @Test
    void a_sale_contains_the_servers_time_for_countdowns() {
        var scheduled = merchant.created(plan());
        var open = merchant.opened(plan());
        var before = TestClock.now().minusMillis(1);

        for (var sale : List.of(scheduled, open)) {
            assertThat(merchant.view(sale).time("now")).isBetween(before, TestClock.now());
        }
    }

    @Test
    void a_sale_opens_at_its_start() {
        var startsAt = TestClock.now().plusSeconds(60).truncatedTo(ChronoUnit.MICROS);
        var sale = merchant.created(plan().quantity(5).startsAt(startsAt));
        assertThat(merchant.view(sale).text("status")).isEqualTo("SCHEDULED");
        assertThat(merchant.view(sale).number("remaining")).isEqualTo(5);
        TestClock.RUNNING.advanceTo(startsAt.minus(SaleTimes.ALLOTMENT_LEAD));
        await().until(() -> !warehouse.allotments(sale).isEmpty() && hasPool(sale));

        assertThat(TestClock.now()).isBefore(startsAt);
        var early = enter(sale, newGuest());
        assertThat(early.code()).isEqualTo("SALE_NOT_OPEN");
        assertThat(merchant.view(sale).text("status")).isEqualTo("SCHEDULED");
        var clicks =
                inBackground(() ->
                        await().pollInterval(Duration.ofMillis(5))
                                .until(() -> enter(sale, newGuest()), it -> it.status() == 201));
        TestClock.RUNNING.advanceTo(startsAt.minus(Lottery.WINDOW_MIN));
        clicks.join();
        assertThat(firstArrival(sale)).as("of a click just before it").isEqualTo(startsAt);
        assertThat(merchant.view(sale).text("status")).isEqualTo("OPEN");
    }

    @Test
    void a_batch_of_entries_gets_the_responses_of_single_ones_or_must_be_sent_one_by_one() {
        var sale = openedInRedis(plan().quantity(1));
        var unknown = new SaleId(UUID.randomUUID());
        var first = newGuest();

        var replies =
                batch(
                        List.of(
                                batched(sale, "no token"),
                                batched(sale, first.token()),
                                batched(unknown, first.token()),
                                batched(sale, newGuest().token())));

        assertThat(replies.at("/0/response/status").asInt()).isEqualTo(401);
        assertThat(replies.at("/2/response/status").asInt()).isEqualTo(404);
        var admitted = JSON.readTree(replies.at("/1/response/body").asString());
        assertThat(replies.at("/1/response/status").asInt()).isEqualTo(201);
        assertThat(replies.at("/1/response/headers/Location").asString())
                .isEqualTo("/api/orders/" + admitted.path("orderId").asString());
        assertThat(admitted.path("orderId")).isEqualTo(me(sale, first).at("orderId"));
        assertThat(replies.at("/3/response/status").asInt()).isEqualTo(409);
        assertThat(JSON.readTree(replies.at("/3/response/body").asString()))
                .isEqualTo(enter(sale, newGuest()).body());
    }

    @Test
    void an_invalid_entry_of_a_batch_fails_alone_and_names_its_field() {
        var sale = openedInRedis(plan().quantity(1));
        var entries =
                Stream.of(
                                Map.of("body", "{\"quantity\":0}"),
                                Map.of("body", "{\"quantity\":\"one\"}"),
                                Map.of("body", "one"),
                                Map.of("key", " "),
                                Map.of("poolId", "noon"),
                                Map.of("body", "{\"quantity\":1}"))
                        .map(change -> {
                            Map<String, Object> entry =
                                    new HashMap<>(batched(sale, newGuest().token()));
                            entry.putAll(change);
                            entry.computeIfPresent(
                                    "body",
                                    (_, body) -> body.toString().getBytes(StandardCharsets.UTF_8));
                            return entry;
                        })
                        .toList();

        assertThat(batch(entries))
                .map(it ->
                        it.at("/response/status").asInt()
                                + " "
                                + JSON.readTree(it.at("/response/body").asString())
                                        .at("/errors/0/field")
                                        .asString("-"))
                .containsExactly(
                        "400 quantity",
                        "400 quantity",
                        "400 body",
                        "400 Idempotency-Key",
                        "400 id",
                        "201 -");
    }

    @Test
    void in_the_holidays_a_batch_admits_no_entry() {
        EarlierSales.moveIntoThePast(jdbc);
        var sale = merchant.opened(plan().quantity(1));
        var holiday =
                "{\"until\":\"%s\",\"message\":{\"ko\":\"휴무\",\"en\":\"Away\"}}"
                        .formatted(TestClock.now().plusSeconds(60));
        admin.put("/api/holiday", holiday).expect(200);
        try {
            assertThat(
                            batch(List.of(batched(sale, newGuest().token())))
                                    .at("/0/response/body")
                                    .asString())
                    .contains("SHOP_ON_HOLIDAY");
            assertThat(enter(sale, newGuest()).code()).isEqualTo("SHOP_ON_HOLIDAY");
        } finally {
            admin.delete("/api/holiday");
        }
    }

    @Test
    void the_sagas_of_a_burst_of_entries_start_after_its_responses() {
        var sale = openedInRedis(plan().quantity(20));
        var customers = Stream.generate(() -> batched(sale, newGuest().token())).limit(20).toList();

        assertThat(batch(customers))
                .allSatisfy(it -> assertThat(it.at("/response/status").asInt()).isEqualTo(201));

        assertThat(awaitPlaced(20, sale)).hasSize(20);
    }

    @Test
    void a_rejection_is_sent_before_the_commit_of_its_batch_and_an_admission_after_it(
            @Autowired TransactionOperations transaction) {
        var sale = openedInRedis(plan().quantity(1));
        var entries = Stream.generate(() -> batched(sale, newGuest().token())).limit(2).toList();
        var body = JSON.writeValueAsString(Map.of("entries", entries, "backlog", List.of()));

        var afterCommit =
                transaction.execute(_ -> {
                    jdbc.sql("select 1 from pool where pool_id = ? for update")
                            .param(sale.value())
                            .query()
                            .singleRow();
                    var lines = visitor.asService().postForLines("/batches/entries", body);
                    var atOnce = JSON.readTree(lines.next());
                    assertThat(atOnce.at("/replies/0")).hasToString("{}");
                    assertThat(atOnce.at("/replies/1/response/body").asString())
                            .contains("SOLD_OUT");
                    return lines;
                });

        assertThat(JSON.readTree(afterCommit.next()).get("replies"))
                .extracting(it -> it.at("/response/status").asInt())
                .containsExactly(201);
        assertThat(awaitPlaced(1, sale)).hasSize(1);
    }

    @Test
    void an_entry_that_throws_fails_alone() {
        var sale = openedInRedis(plan().quantity(5));
        var unlucky = newGuest();
        jdbc.sql(
                        "alter table customer_order add constraint unlucky check (customer_id <> '%s')"
                                .formatted(unlucky.id()))
                .update();
        try {
            var replies =
                    batch(
                            Stream.of(newGuest(), unlucky, newGuest())
                                    .map(guest -> batched(sale, guest.token()))
                                    .toList());

            assertThat(replies)
                    .extracting(it -> it.at("/response/status").asInt())
                    .containsExactly(201, 503, 201);
        } finally {
            jdbc.sql("alter table customer_order drop constraint unlucky").update();
        }
        assertThat(awaitPlaced(3, sale)).as("the entry is stored once it can be").hasSize(3);
        awaitHistory(sale, unlucky, "ADMITTED");
    }

    @Test
    void the_backlog_of_a_sold_out_release_is_rejected_and_recorded_except_for_its_winner() {
        var sale = openedInRedis(plan().quantity(1));
        var winner = newGuest();
        var backlog =
                new ArrayList<>(
                        Stream.generate(() -> queued(UUID.randomUUID(), "key"))
                                .limit(6_000)
                                .toList());
        backlog.set(4_321, queued(winner.id().value(), "again"));

        var rejected = rejectedBehind(sale, winner, newGuest(), backlog);

        assertThat(rejected.cardinality()).isEqualTo(5_999);
        assertThat(rejected.nextClearBit(0)).isEqualTo(4_321);
        assertThat(statistic(sale, "soldOut")).isEqualTo(6_000);
        await().until(() -> history(sale, "SOLD_OUT").number("/page/totalElements") == 6_000);
    }

    @Test
    void a_backlog_stays_queued_behind_a_winner_and_in_a_release_with_a_waitlist() {
        var backlog = List.of(queued(UUID.randomUUID(), ""));

        for (var plan : List.of(plan().quantity(2), plan().quantity(1).withWaitlist())) {
            assertThat(
                            rejectedBehind(openedInRedis(plan), newGuest(), newGuest(), backlog)
                                    .cardinality())
                    .isZero();
        }
    }

    /// A backlog entry with the same request as the second entry of its batch.
    private static List<Object> queued(UUID customer, String key) {
        return List.of(1, customer, key);
    }

    private BitSet rejectedBehind(
            SaleId sale, Client first, Client second, List<List<Object>> backlog) {
        var entries = List.of(batched(sale, first.token()), batched(sale, second.token()));
        var response = sendBatch(entries, backlog);
        var lastReply = response.at("/replies/1/response/body").asString();
        assertThat(response.get("soldOut").asBoolean())
                .isEqualTo(JSON.readTree(lastReply).path("code").asString("").equals("SOLD_OUT"));
        return BitSet.valueOf(
                Base64.getDecoder().decode(response.path("rejectedBacklog").asString("")));
    }

    /// A batch does not wait for a pool that Redis is still building, as a single request does.
    private SaleId openedInRedis(SalePlanJson plan) {
        var sale = merchant.opened(plan);
        await().until(() -> scripts.read(sale.value()).state(), "OPEN"::equals);
        return sale;
    }

    private JsonNode batch(List<Map<String, Object>> entries) {
        return sendBatch(entries, List.of()).get("replies");
    }

    /// Returns the first line of the response, with its pending replies taken from the second.
    private JsonNode sendBatch(List<Map<String, Object>> entries, List<List<Object>> backlog) {
        var body = JSON.writeValueAsString(Map.of("entries", entries, "backlog", backlog));
        var lines = visitor.asService().postForLines("/batches/entries", body);
        var response = JSON.readTree(lines.next());
        var replies = (ArrayNode) response.get("replies");
        if (lines.hasNext()) {
            var committed = JSON.readTree(lines.next()).get("replies").iterator();
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i).isEmpty()) {
                    replies.set(i, committed.next());
                }
            }
        }
        return response;
    }

    private static Map<String, Object> batched(SaleId sale, String token) {
        return Map.of("poolId", sale.toString(), "token", token);
    }

    @Test
    void a_warm_up_places_orders_and_leaves_nothing_of_them(
            @Autowired EntryWarmUpJob warmUp, @Autowired SaleRepository sales) {
        var sale = merchant.created(plan().quantity(1).startsAt(TestClock.now().plusSeconds(600)));
        var nextNumber = jdbc.sql("select nextval('customer_order_number')").query(Long.class);
        long before = nextNumber.single();

        warmUp.run(sales.findOffer(sale).orElseThrow().first());

        assertThat(nextNumber.single()).isGreaterThan(before + 10);
        assertThat(sales.recordsOf(sale).hasCustomers()).isFalse();
        merchant.command(sale, "open").expect(200);
        assertThat(enter(sale, newGuest()).number("number")).isEqualTo(1);
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SOLD_OUT");
        assertThat(awaitPlaced(1, sale)).hasSize(1);
    }

    @Test
    void an_operator_can_open_a_sale_early() {
        var sale = merchant.created(plan().quantity(5).startsAt(TestClock.now().plusSeconds(600)));
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SALE_NOT_OPEN");

        var opened = merchant.command(sale, "open");

        opened.expect(200);
        assertThat(opened.text("status")).isEqualTo("OPEN");
        assertThat(opened.number("price")).isEqualTo(PRICE);
        enter(sale, newGuest()).expect(201);
        merchant.command(sale, "open").expect(200);
        assertThat(warehouse.allotments(sale)).hasSize(1);
    }

    @Test
    void a_sale_without_enough_stock_stays_scheduled_with_the_reason() {
        warehouse.has(wine, 4);
        var sale = merchant.created(plan().quantity(5).startsAt(TestClock.now().plusSeconds(600)));

        var rejected = merchant.command(sale, "open");

        rejected.assertProblem(409, "NOT_ENOUGH_STOCK");
        assertThat(rejected.number("available")).isEqualTo(4);
        assertThat(merchant.view(sale).text("status")).isEqualTo("SCHEDULED");
        assertThat(merchant.view(sale).text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(merchant.view(sale).number("available")).isEqualTo(4);
        warehouse.has(wine, 5);
        merchant.command(sale, "open").expect(200);
        assertThat(merchant.view(sale).has("reason")).isFalse();
    }

    @Test
    void a_planned_sale_requests_its_units_at_once_and_says_how_many_are_missing() {
        warehouse.has(wine, 4);

        var response = admin.post("/api/sales", plan().product(wine).quantity(10).json());

        var sale = new SaleId(UUID.fromString(response.text("id")));
        assertThat(response.number("missing")).isEqualTo(6);
        assertThat(response.text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        warehouse.receives(sale, 6);
        await().until(() -> !merchant.view(sale).has("missing"));
        assertThat(merchant.change(sale, "{\"quantity\":12}").number("missing")).isEqualTo(2);
        assertThat(warehouse.earmarks(sale))
                .extracting(EarmarkStock::version, EarmarkStock::quantity)
                .containsExactly(tuple(1, 10), tuple(2, 12));
        assertThat(admin.get("/audit/sales?ids=" + sale).body().toString())
                .contains(sale.toString());
        assertThat(admin.get("/audit/changes?since=2999-01-01T00:00:00Z").body().toString())
                .as("a sale that is not over always counts as changed")
                .contains(sale.toString());
        merchant.command(sale, "close");
        merchant.awaitStored(sale, "CLOSED");
        assertThat(warehouse.isReturned(sale)).isTrue();
    }

    @Test
    void an_earmark_is_resent_in_case_the_report_of_more_units_is_lost() {
        warehouse.has(wine, 4);
        var sale = merchant.created(plan().quantity(10).startsAt(TestClock.now().plusSeconds(600)));
        await().until(() -> merchant.view(sale).has("missing"));

        warehouse.has(wine, 10);
        TestClock.RUNNING.advance(SaleTimes.ALLOTMENT_RETRY_DELAY);

        await().until(() -> !merchant.view(sale).has("missing"));
        assertThat(merchant.storedStatus(sale)).isEqualTo("SCHEDULED");
    }

    @Test
    void a_sale_without_enough_stock_at_its_start_retries() {
        warehouse.has(wine, 0);
        var sale = merchant.created(plan().quantity(5).startsAt(TestClock.now()));
        await().until(() -> merchant.view(sale).has("reason"));

        warehouse.has(wine, 5);

        awaitAsTimePasses(SaleTimes.ALLOTMENT_RETRY_DELAY)
                .until(() -> merchant.view(sale).text("status"), "OPEN"::equals);
    }

    @Test
    void while_product_service_is_down_opening_returns_503_and_works_later(
            @Autowired ShortenedTimeouts timeouts) {
        var sale = merchant.created(plan().quantity(5).startsAt(TestClock.now().plusSeconds(600)));
        warehouse.silent(true);
        timeouts.shorten();

        var unavailable = merchant.command(sale, "open");

        unavailable.expect(503);
        assertThat(unavailable.header("Retry-After")).isNotEmpty();
        warehouse.silent(false);
        merchant.awaitStatus(sale, "OPEN");
        assertThat(warehouse.allotments(sale).stream().distinct()).hasSize(1);
    }

    @Test
    void a_closed_sale_keeps_its_units_until_no_order_needs_them() {
        var notices = open(Topics.ORDER_NOTICES);
        var sale = merchant.opened(plan().quantity(2).withWaitlist());
        var guest = newGuest();
        var late = newGuest();
        var entry = enter(sale, guest.withKey("lost response"));
        enter(sale, newGuest()).expect(201);
        enter(sale, late).expect(202);
        assertThat(visitor.get("/api/sales/" + sale + "/admissions").code())
                .isEqualTo("WRONG_STATUS");

        var closed = merchant.command(sale, "close");

        assertThat(closed.text("status")).isEqualTo("CLOSED");
        assertThat(enter(sale, newGuest().withKey("too late")).code()).isEqualTo("SALE_CLOSED");
        assertThat(enter(sale, guest).code()).isEqualTo("SALE_CLOSED");
        assertThat(enter(sale, guest.withKey("lost response")).text("orderId"))
                .isEqualTo(entry.text("orderId"));
        merchant.awaitStored(sale, "SETTLED");
        assertThat(me(sale, late).code()).isEqualTo("ENTRY_NOT_FOUND");
        var joined =
                (WaitlistJoined)
                        notices.await(
                                it -> it instanceof WaitlistJoined to && to.saleId().equals(sale));
        var unserved =
                (WaitlistClosed)
                        notices.await(
                                it -> it instanceof WaitlistClosed of && of.saleId().equals(sale));
        assertThat(unserved.saleName()).isEqualTo("Noon");
        assertThat(unserved.customerId()).isEqualTo(late.id());
        assertThat(joined.positions())
                .containsExactly(new WaitlistJoined.Position(late.id(), unserved.ticket(), 1));
        assertThat(me(sale, guest).text("orderId")).isEqualTo(entry.text("orderId"));
        assertThat(warehouse.isReturned(sale)).isFalse();
        awaitPlaced(2, sale).forEach(it -> accept(it.orderId()));
        merchant.awaitStored(sale, "CLOSED");
        assertThat(warehouse.isReturned(sale)).isTrue();
        saga.cancel(entry.orderId(), CancelReason.CUSTOMER_REQUEST);
        await().untilAsserted(() -> assertUnits(sale, 2, 0, 1, 0, 1));
        assertThat(merchant.command(sale, "open").code()).isEqualTo("WRONG_STATUS");
        assertThat(merchant.command(sale, "pause").code()).isEqualTo("WRONG_STATUS");
        merchant.command(sale, "close").expect(200);
        assertThat(merchant.view(sale).number("remaining")).isZero();
    }

    // Cancelling.

    @Test
    void cancelling_a_sale_cancels_and_refunds_its_orders_and_notifies_each_customer_once() {
        var notices = open(Topics.ORDER_NOTICES);
        var sale = merchant.opened(plan().quantity(4).withWaitlist());
        var guests = Stream.generate(this::newGuest).limit(5).toList();
        var entries = guests.stream().map(guest -> enter(sale, guest)).toList();
        var paid = entries.get(0).orderId();
        var unpaid = entries.get(1).orderId();
        var pending = entries.get(2).orderId();
        var paying = entries.get(3).orderId();
        shop.pay(toPay(paid, guests.get(0)), guests.get(0));
        request(sale, guests.get(0), 1);
        accept(unpaid);
        var payment = shop.startPaying(toPay(paying, guests.get(3)), guests.get(3));
        var path = "/api/sales/" + sale + "/cancellation";
        assertThat(admin.post(path, "{\"message\":\" \"}").code()).isEqualTo("INVALID_REQUEST");
        guests.get(0).post(path, "{\"message\":\"No.\"}").expect(403);
        admin.get(path).expect(404);

        admin.post(path, "{\"message\":\"Corked.\"}").expect(200);

        assertThat(enter(sale, newGuest()).code()).isEqualTo("SALE_CLOSED");
        assertThat(merchant.view(sale).text("cancellationMessage")).isEqualTo("Corked.");
        saga.await(pending, OrderCancelRequested.class);
        saga.cancel(pending, CancelReason.OPERATOR);
        awaitAsTimePasses().until(() -> admin.get(path).number("open") == 1);
        assertThat(admin.get(path).at("/finished").asBoolean()).isFalse();
        saga.commitStock(paying);
        payment.join();
        for (var order : List.of(paid, paying)) {
            assertThat(saga.await(order, OrderRefunded.class).amount()).isEqualTo(PRICE);
        }
        admin.post(path, "{\"message\":\"Again.\"}");
        var done =
                awaitAsTimePasses()
                        .until(() -> admin.get(path), it -> it.at("/finished").asBoolean());
        assertThat(done.number("cancelled")).isEqualTo(4);
        assertThat(done.number("notified")).isEqualTo(5);
        notices.await(
                5,
                it ->
                        it instanceof SaleCancelled off
                                && off.saleId().equals(sale)
                                && off.message().equals("Corked."));
        assertThat(notices.messages())
                .noneMatch(it -> it instanceof WaitlistClosed of && of.saleId().equals(sale));
        merchant.awaitStored(sale, "CLOSED");
        var request = requests(sale).text("/content/0/id");
        assertThat(grant(sale, request, 1).code()).isEqualTo("WRONG_STATUS");
        assertUnits(sale, 4, 0, 1, 2, 1);
    }

    @Test
    void a_cancellation_that_fails_halfway_goes_on_where_it_stopped() {
        var sale = merchant.opened(plan().quantity(120));
        enterConcurrently(Stream.generate(this::newGuest).limit(120).toList(), sale, 1);
        // Until the sale is settled, steps notify no customer, and none of them would fail.
        merchant.command(sale, "close");
        merchant.awaitStored(sale, "SETTLED");
        var path = "/api/sales/" + sale + "/cancellation";
        var cancelled =
                jdbc.sql("select count(cancel_reason) from customer_order where sale_id = :id")
                        .param("id", sale.value());
        // The second step fails at its last statement, as if the process had died before the
        // commit.
        jdbc.sql("create sequence crashes").update();
        jdbc.sql(
                        """
                        create trigger crash before update of notified on sale for each row
                        when (1 / (case when old.notified = 120 and old.cancellation_due_at
                                             <> new.cancellation_due_at then nextval('crashes') * 0 end) = 0)
                        execute function suppress_redundant_updates_trigger()
                        """)
                .update();
        try {
            admin.post(path, "{\"message\":\"Corked.\"}");
            await().until(() ->
                    jdbc.sql("select last_value from crashes").query(Long.class).single() > 1);
            assertThat(cancelled.query(Long.class).single()).isEqualTo(100);
        } finally {
            jdbc.sql("drop sequence crashes cascade").update();
        }

        await().until(() -> cancelled.query(Long.class).single() == 120);
        awaitPlaced(120, sale).forEach(it -> saga.cancel(it.orderId(), CancelReason.OPERATOR));
        var done =
                awaitAsTimePasses()
                        .until(() -> admin.get(path), it -> it.at("/finished").asBoolean());
        assertThat(done.number("cancelled")).isEqualTo(120);
        assertThat(done.number("notified")).isEqualTo(120);
    }

    @Test
    void a_cancellation_cancels_orders_before_all_admissions_are_stored() {
        var sale = merchant.opened(plan().quantity(2));
        var guest = newGuest();
        var order = enter(sale, guest).orderId();
        accept(order);
        guest.awaitStatus(order, "NOTPAYED");
        var path = "/api/sales/" + sale + "/cancellation";
        var move = "update sale set status = ? where id = ?";
        // Its pool does not settle, as without Redis.
        jdbc.sql(move).params("CLOSING", sale.value()).update();

        admin.post(path, "{\"message\":\"Corked.\"}");

        guest.awaitStatus(order, "CANCELLED");
        assertThat(admin.get(path).number("notified")).isZero();
        assertThat(admin.get(path).at("/finished").asBoolean()).isFalse();
        jdbc.sql(move).params("OPEN", sale.value()).update();
        merchant.command(sale, "close");
        awaitAsTimePasses().until(() -> admin.get(path).at("/finished").asBoolean());
        assertThat(admin.get(path).number("notified")).isEqualTo(1);
    }

    // More units.

    @Test
    void more_units_for_a_sold_out_sale_go_to_its_waitlist_first() {
        warehouse.has(wine, 4);
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var guests = Stream.generate(this::newGuest).limit(3).toList();
        guests.forEach(guest -> enter(sale, guest));
        var end = TestClock.now().plusSeconds(5_000).truncatedTo(ChronoUnit.MICROS).toString();
        var more = "{\"quantity\":%d,\"endsAt\":\"%s\"}";

        var rejected = merchant.change(sale, more.formatted(5, end));
        assertThat(rejected.code()).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(rejected.number("available")).isEqualTo(4);
        assertThat(merchant.view(sale).text("endsAt")).isNotEqualTo(end);
        var grown = merchant.change(sale, more.formatted(4, end));
        warehouse.replyAgain(warehouse.allotments(sale));

        assertThat(grown.number("quantity")).isEqualTo(4);
        assertThat(grown.text("endsAt")).isEqualTo(end);
        assertThat(awaitPlaced(3, sale)).hasSize(3);
        assertThat(me(sale, guests.get(1)).number("number")).isEqualTo(2);
        assertThat(me(sale, guests.get(2)).number("number")).isEqualTo(3);
        assertThat(enter(sale, newGuest()).number("number")).isEqualTo(4);
        assertThat(enter(sale, newGuest()).text("outcome")).isEqualTo("WAITLISTED");
        assertUnits(sale, 4, 0, 4, 0, 0);
    }

    @Test
    void a_pool_that_settles_locks_its_sale_first_like_one_that_grows(
            @Autowired PoolService pools, @Autowired TransactionOperations transaction) {
        var sale = merchant.opened(plan().quantity(1));
        var id = sale.value();

        transaction.executeWithoutResult(_ -> {
            int session =
                    jdbc.sql("select pg_backend_pid() from sale where id = ? for update")
                            .param(id)
                            .query(Integer.class)
                            .single();
            Thread.startVirtualThread(() -> pools.close(id));
            await().until(() -> LockWaits.existFor(jdbc, session));
            // Shorter than PostgreSQL takes to end a deadlock.
            jdbc.sql("set local lock_timeout = '500ms'").update();
            // By nothing, so that the pool still agrees with its sale.
            pools.grow(id, 0);
        });

        merchant.awaitStored(sale, "CLOSED");
    }

    // Actions.

    @Test
    void an_entry_offers_what_its_requests_would_get_and_asking_changes_nothing() {
        var sale = merchant.opened(plan().quantity(3).perCustomer(2));
        var guest = newGuest();
        var first = enter(sale, guest).orderId();

        assertThat(reasonAgainst("order", sale, guest))
                .isEqualTo("ALREADY_ENTERED")
                .isEqualTo(enter(sale, guest).code());
        assertThat(reasonAgainst("leave", sale, guest))
                .isEqualTo("NOT_WAITING")
                .isEqualTo(leave(sale, guest).code());

        shop.pay(toPay(first, guest), guest);
        assertThat(me(sale, guest).text("/actions/order/allowed")).isEqualTo("true");
        assertUnits(sale, 3, 2, 0, 1, 0);

        merchant.command(sale, "pause");
        await().until(() -> reasonAgainst("order", sale, guest).equals("SALE_NOT_OPEN"));
        assertThat(enter(sale, guest).code()).isEqualTo("SALE_NOT_OPEN");
        merchant.command(sale, "resume");
        await().until(() -> reasonAgainst("order", sale, guest).isEmpty());

        shop.pay(toPay(enter(sale, guest).expect(201).orderId(), guest), guest);
        assertThat(reasonAgainst("order", sale, guest))
                .isEqualTo("ALREADY_ENTERED")
                .isEqualTo(enter(sale, guest).code());
    }

    @Test
    void a_buyer_below_the_limit_is_told_that_the_release_is_sold_out_or_closed() {
        var sale = merchant.opened(plan().quantity(1).perCustomer(2));
        var guest = newGuest();
        shop.pay(toPay(enter(sale, guest).orderId(), guest), guest);

        assertThat(reasonAgainst("order", sale, guest))
                .isEqualTo("SOLD_OUT")
                .isEqualTo(enter(sale, guest).code());

        merchant.command(sale, "close");
        merchant.awaitStored(sale, "CLOSED");
        assertThat(reasonAgainst("order", sale, guest))
                .isEqualTo("SALE_CLOSED")
                .isEqualTo(enter(sale, guest).code());
    }

    // A second device.

    @Test
    void a_new_connection_learns_of_a_place_on_the_waitlist_and_a_visitor_gets_no_frame() {
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        enter(sale, newGuest()).expect(201);
        enter(sale, newGuest()).expect(202);
        var waiting = newGuest();
        assertThat(enter(sale, waiting).text("/actions/leave/allowed")).isEqualTo("true");

        try (var ofVisitor = page(newGuest());
                var second = page(waiting)) {
            second.awaitFrame("entry", sale, "ENTERED");
            assertThat(ofVisitor.frames()).isEmpty();
        }
        var places = waiting.get("/api/sales/waitlists/me");
        assertThat(places.body()).hasSize(1);
        assertThat(places.text("/0/saleId")).isEqualTo(sale.toString());
        assertThat(places.number("/0/position")).isEqualTo(2);
        leave(sale, waiting).expect(204);
        assertThat(waiting.get("/api/sales/waitlists/me").body()).isEmpty();
    }

    // Requests for more.

    @Test
    void what_a_sale_leaves_goes_to_its_requests_before_it_is_returned() {
        var sale = merchant.opened(plan().quantity(5));
        var guests = Stream.generate(this::newGuest).limit(3).toList();
        for (var guest : guests) {
            var entry = enter(sale, guest);
            accept(entry.orderId());
            request(sale, guest, 2);
        }

        merchant.command(sale, "close");

        var first = grantedOrder(guests.get(0));
        var second = grantedOrder(guests.get(1));
        assertThat(first.saleId()).isEqualTo(sale);
        assertThat(first.lines()).containsExactly(new OrderLine(wine, 1, PRICE));
        assertThat(first.paymentWindow()).isEqualTo(Duration.ofHours(24));
        accept(first.orderId());
        accept(second.orderId(), Duration.ofMinutes(1));
        guests.get(1).awaitStatus(second.orderId(), "NOTPAYED");
        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        guests.get(1).awaitStatus(second.orderId(), "TIMEOUT");
        assertThat(warehouse.isReturned(sale)).isFalse();
        assertThat(requests(sale).text("/content/0/customerId"))
                .isEqualTo(guests.get(2).id().toString());

        saga.cancel(second.orderId(), CancelReason.PAYMENT_TIMEOUT);

        var third = grantedOrder(guests.get(2));
        assertThat(third.lines()).containsExactly(new OrderLine(wine, 1, PRICE));
        saga.cancel(third.orderId(), CancelReason.STOCK_OUT);
        merchant.awaitStored(sale, "CLOSED");
        assertThat(placedOf(sale)).hasSize(6);
        assertUnits(sale, 5, 0, 3, 0, 2);
    }

    @Test
    void staff_grant_a_late_request_once_from_what_is_for_sale(
            @Autowired InMemoryStockClient stock) {
        var sale = merchant.opened(plan().quantity(5));
        var guest = newGuest();
        var entry = enter(sale, guest);
        request(sale, guest, 3).expect(200);
        var early = requests(sale).text("/content/0/id");
        assertThat(grant(sale, early, 2).code())
                .isEqualTo("SALE_NOT_CLOSED")
                .isEqualTo(requests(sale).text("/content/0/actions/grant/reason"));
        withdraw(sale, guest);
        accept(entry.orderId());
        merchant.command(sale, "close");
        merchant.awaitStored(sale, "CLOSED");
        request(sale, guest, 3);
        var id = requests(sale).text("/content/0/id");
        assertThat(grant(sale, id, 4).code()).isEqualTo("INVALID_REQUEST");

        stock.put(wine, 1);
        assertThat(grant(sale, id, 2).code()).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(guest.get("/api/orders").body().at("/content")).as("only the entry").hasSize(1);

        stock.put(wine, 2);
        var rejection = inBackground(() -> grant(sale, id, 2));
        var rejected = granted(guest, null);
        saga.cancel(rejected.orderId(), CancelReason.STOCK_OUT);
        assertThat(rejection.join().code()).isEqualTo("NOT_ENOUGH_STOCK");
        var grants =
                Stream.generate(() -> inBackground(() -> grant(sale, id, 2))).limit(3).toList();
        var placed = granted(guest, rejected.orderId());
        saga.accept(
                placed.orderId(),
                new PricedLine(wine, LocalizedText.of("Almaviva"), PRICE, 2),
                WINDOW);

        assertThat(grants.stream().map(CompletableFuture::join).map(TestResponse::orderId))
                .containsOnly(placed.orderId());
        assertThat(grants.stream().map(CompletableFuture::join).map(TestResponse::code))
                .containsExactlyInAnyOrder(
                        "", "ALLOCATION_REQUEST_GRANTED", "ALLOCATION_REQUEST_GRANTED");
        assertThat(placed.lines()).containsExactly(new OrderLine(wine, 2, PRICE));
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.CANCEL);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofHours(24));
        var mine = guest.get("/api/sales/" + sale + "/allocation-requests/me");
        assertThat(mine.number("granted")).isEqualTo(2);
        assertThat(mine.at("actions").findValuesAsString("reason"))
                .containsExactly("ALLOCATION_REQUEST_GRANTED", "ALLOCATION_REQUEST_GRANTED");
        assertThat(guest.get("/api/sales/" + sale + "/grants/me").text("/0/orderId"))
                .isEqualTo(placed.orderId().toString());
        assertThat(admin.get("/api/sales/" + sale + "/grants/totals").number("unpaid"))
                .isEqualTo(2);
        var holders = "/api/sales/" + sale + "/holders";
        assertThat(admin.get(holders).values("quantity")).containsExactly("1", "2");
        assertThat(admin.get(holders + "?after=" + entry.orderId()).values("orderId"))
                .containsExactly(placed.orderId().toString());
        assertThat(mine.orderId()).isEqualTo(placed.orderId());
        assertThat(withdraw(sale, guest).code()).isEqualTo("ALLOCATION_REQUEST_GRANTED");
        assertThat(request(sale, guest, 1).code()).isEqualTo("ALLOCATION_REQUEST_GRANTED");
    }

    @Test
    void staff_grant_a_request_beyond_the_customers_limit_of_unpaid_bottles() {
        var sale = merchant.opened(plan().quantity(5));
        var guest = newGuest();
        var entry = enter(sale, guest);
        accept(entry.orderId());
        merchant.command(sale, "close");
        merchant.awaitStored(sale, "CLOSED");
        request(sale, guest, 2);
        var id = requests(sale).text("/content/0/id");
        var unpaid = guest.order(wine, 999).orderId();

        var allowed = inBackground(() -> grant(sale, id, 2));

        accept(granted(guest, unpaid).orderId());
        assertThat(allowed.join().number("granted")).isEqualTo(2);
    }

    @Test
    void staff_see_requests_in_order_without_those_withdrawn_and_those_of_former_customers() {
        var sale = merchant.opened(plan().quantity(5));
        var guests = Stream.generate(this::newGuest).limit(4).toList();
        guests.forEach(guest -> {
            enter(sale, guest);
            request(sale, guest, 2);
        });

        request(sale, guests.getFirst(), 3);
        withdraw(sale, guests.get(1)).expect(204);
        jdbc.sql("insert into former_customer (customer_id, deleted_at) values (:id, now())")
                .param("id", guests.get(2).id().value())
                .update();

        assertThat(request(sale, newGuest(), 1).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertThat(
                        guests.get(1)
                                .get("/api/sales/" + sale + "/allocation-requests/me")
                                .number("quantity"))
                .isZero();
        assertThat(requests(sale).at("/content").valueStream())
                .extracting(it -> it.get("customerId").asString(), it -> it.get("quantity").asInt())
                .containsExactly(
                        tuple(guests.getFirst().id().toString(), 3),
                        tuple(guests.getLast().id().toString(), 2));
    }

    @Test
    void a_sale_closes_at_its_end_with_or_without_units() {
        warehouse.has(wine, 0);
        var never = merchant.created(plan().openFor(Duration.ofMinutes(1)));
        var other = new ProductId(UUID.randomUUID());
        warehouse.has(other, 10);
        var sale = merchant.created(plan().product(other).openFor(Duration.ofMinutes(1)));

        merchant.awaitStored(sale, "OPEN");

        TestClock.RUNNING.advance(Duration.ofMinutes(1));

        merchant.awaitStored(never, "CLOSED");
        merchant.awaitStored(sale, "CLOSED");
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SALE_CLOSED");
        assertThat(warehouse.isReturned(sale)).isTrue();
        assertThat(warehouse.isReturned(never)).isTrue();
    }

    @Test
    void a_paused_sale_admits_no_customer_and_resumes_unchanged() {
        var sale = merchant.opened(plan().quantity(1).withWaitlist());
        var guest = newGuest();
        var waiting = newGuest();
        var entry = enter(sale, guest);
        enter(sale, waiting);

        var paused = merchant.command(sale, "pause");

        assertThat(paused.text("status")).isEqualTo("PAUSED");
        assertThat(enter(sale, newGuest()).code()).isEqualTo("SALE_NOT_OPEN");
        saga.cancel(entry.orderId(), CancelReason.STOCK_LOST);
        await().until(() -> merchant.view(sale).number("remaining") == 1);
        assertThat(me(sale, waiting).text("outcome")).isEqualTo("WAITLISTED");
        var resumed = merchant.command(sale, "resume");
        resumed.expect(200);
        awaitAdmission(sale, waiting);
    }

    // Receipts and the admission log.

    @Test
    void a_receipt_and_the_log_of_admissions_agree(@TempDir Path directory) throws Exception {
        var sale = merchant.opened(plan().quantity(5));
        var first = enter(sale, newGuest()).text("receipt");
        var second = enter(sale, newGuest()).text("receipt");
        merchant.command(sale, "close");

        var log =
                await().until(
                                () -> visitor.get("/api/sales/" + sale + "/admissions"),
                                it -> it.status() == 200);
        var keys = visitor.get("/api/sales/receipt-keys").content();

        assertThat(log.header("Content-Type")).startsWith("application/x-ndjson");
        var verifier = new LogVerifier(directory, sale, keys);
        var renumbered = log.content().replace("\"number\":2", "\"number\":3");
        var forged =
                first.substring(0, first.lastIndexOf('.'))
                        + second.substring(second.lastIndexOf('.'));
        assertThat(verifier.verify(log.content(), second))
                .isEqualTo("2 admitted; the receipt is number 2\n");
        assertThat(verifier.verify(renumbered, second)).contains("line 3 does not follow");
        assertThat(verifier.verify(log.content(), forged)).contains("the receipt is not signed");
        var lines = log.content().lines().toList();
        var swapped =
                verifier.linked(
                        List.of(
                                lines.get(1).replace("\"number\":2", "\"number\":1"),
                                lines.get(0).replace("\"number\":1", "\"number\":2"),
                                lines.get(2)));
        assertThat(verifier.verify(swapped, second))
                .contains("line 2 came before the one above it");
        for (var change :
                Map.of("\"units\":1", "\"units\":2", "\"admittedAt\":\"2", "\"admittedAt\":\"3")
                        .entrySet()) {
            var changed =
                    verifier.linked(
                            List.of(
                                    lines.get(0),
                                    lines.get(1).replace(change.getKey(), change.getValue()),
                                    lines.get(2)));
            assertThat(verifier.verify(changed, second))
                    .containsPattern("the receipt has (other units|another time)");
        }
    }

    // Invalid requests.

    @Test
    void invalid_sales_are_rejected() {
        var invalidFields =
                List.of(
                        "{}",
                        "{'name':' '}",
                        "{'name':null}",
                        "{'productId':null}",
                        "{'productId':'wine'}",
                        "{'quantity':0}",
                        "{'quantity':-1}",
                        "{'quantity':1000001}",
                        "{'quantity':1.5}",
                        "{'quantity':'ten'}",
                        "{'price':0}",
                        "{'price':-1}",
                        "{'startsAt':null}",
                        "{'startsAt':'2200-01-01T00:00:00Z'}",
                        "{'startsAt':'tomorrow'}",
                        "{'endsAt':null}",
                        "{'endsAt':'2020-01-01T00:00:00Z'}",
                        "{'perCustomer':0}",
                        "{'perCustomer':1000}",
                        "{'hasWaitlist':'perhaps'}",
                        "{'arrivalsPerSecond':-1}",
                        "{'safeguards':{'lotteryWindow':'PT0S'}}",
                        "{'safeguards':{'lotteryWindow':'PT11M'}}",
                        "{'safeguards':{'confirmedBefore':'2200-01-01T00:00:00Z'}}",
                        "{'paymentWindow':'PT0S'}",
                        "{'paymentWindow':'P31D'}",
                        "{'paymentWindow':'a day'}");
        for (var invalid : invalidFields) {
            var body = JSON.createObjectNode();
            if (!invalid.equals("{}")) {
                body.setAll((ObjectNode) JSON.readTree(plan().json()));
                JSON.readTree(invalid.replace('\'', '"'))
                        .properties()
                        .forEach(field -> body.set(field.getKey(), field.getValue()));
            }

            var response = admin.post("/api/sales", body.toString());

            assertThat(response.status()).as(invalid).isEqualTo(400);
            assertThat(response.code()).isEqualTo("INVALID_REQUEST");
            assertThat(response.invalidField()).isNotEmpty();
        }
    }

    @Test
    void two_sales_of_one_product_have_separate_units() {
        var one = merchant.opened(plan().quantity(1));
        var other = merchant.opened(plan().quantity(2));
        var guest = newGuest();

        enter(one, guest).expect(201);
        assertThat(enter(one, newGuest()).code()).isEqualTo("SOLD_OUT");
        enter(other, guest).expect(201);
        assertThat(merchant.view(other).number("remaining")).isEqualTo(1);
    }

    @Test
    void an_idempotency_key_creates_one_sale() {
        var body = plan().json();

        var first = admin.withKey("noon").post("/api/sales", body);
        var again = admin.withKey("noon").post("/api/sales", body);

        first.expect(201);
        assertThat(first.header("Location")).isEqualTo("/api/sales/" + first.text("id"));
        assertThat(withoutNow(again)).isEqualTo(withoutNow(first));
        assertThat(withoutNow(visitor.get("/api/sales/" + first.text("id"))))
                .isEqualTo(withoutNow(first));
        assertThat(visitor.get("/api/sales?size=1").text("/content/0/id"))
                .isEqualTo(first.text("id"));
        assertThat(visitor.get("/api/sales?size=1&after=" + first.text("id")).body().toString())
                .doesNotContain(first.text("id"));
    }

    @Test
    void invalid_entries_are_rejected() {
        var sale = merchant.opened(plan().quantity(10).perCustomer(2));
        var guest = newGuest();
        var entries = "/api/sales/" + sale + "/entries";

        for (var quantity : List.of("0", "-1", "3", "1.5", "\"two\"", "10000000000")) {
            var response = guest.post(entries, "{\"quantity\":" + quantity + "}");
            assertThat(response.code()).as(quantity).isEqualTo("INVALID_REQUEST");
            assertThat(response.invalidField()).isEqualTo("quantity");
        }
        assertThat(guest.post(entries, "{").code()).isEqualTo("INVALID_REQUEST");
        visitor.post(entries).expect(401);
        assertThat(me(sale, guest).code()).isEqualTo("ENTRY_NOT_FOUND");
        guest.post(entries, "{}").expect(201);
    }

    @Test
    void entering_an_unknown_sale_returns_404() {
        var nowhere = new SaleId(UUID.randomUUID());

        assertThat(enter(nowhere, newGuest()).code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(me(nowhere, newGuest()).code()).isEqualTo("SALE_NOT_FOUND");
        for (var path : List.of("", "/statistics", "/audit", "/admissions")) {
            assertThat(admin.get("/api/sales/" + nowhere + path).code())
                    .as(path)
                    .isEqualTo("SALE_NOT_FOUND");
        }
        for (var action : List.of("open", "close", "pause", "resume")) {
            assertThat(merchant.command(nowhere, action).code())
                    .as(action)
                    .isEqualTo("SALE_NOT_FOUND");
        }
    }

    @Test
    void only_operators_control_sales() {
        var sale = merchant.created(plan());
        var guest = newGuest();

        guest.post("/api/sales", plan().json()).expect(403);
        visitor.post("/api/sales", plan().json()).expect(401);
        for (var action : List.of("open", "close", "pause", "resume")) {
            guest.post("/api/sales/" + sale + "/" + action).expect(403);
        }
        guest.get("/api/sales/" + sale + "/audit").expect(403);
        assertThat(visitor.get("/api/sales/" + sale + "/statistics").number("requests")).isZero();
    }

    @Test
    void operators_see_who_holds_what_and_the_outcomes_of_all_others(
            @Autowired EntryHistoryRepository history) {
        var sale = merchant.opened(plan().quantity(1));
        var holder = newGuest();
        var late = newGuest();
        var path = "/api/sales/" + sale;
        var admitted = enter(sale, holder);
        enter(sale, late);
        enter(sale, late);
        enter(sale, newGuest());
        await().until(() -> admin.get(path + "/entries").at("/content").size() == 3);

        var rejected = admin.get(path + "/entries?outcome=SOLD_OUT&size=1");
        var first = rejected.text("/content/0/id");
        var next = admin.get(path + "/entries?outcome=SOLD_OUT&after=" + first);
        var holders = admin.get(path + "/holders");

        assertThat(rejected.number("/page/totalElements")).isEqualTo(2);
        assertThat(next.at("/content").size()).isEqualTo(1);
        assertThat(next.text("/content/0/customerId")).isEqualTo(late.id().toString());
        assertThat(holders.at("/content").size()).isEqualTo(1);
        assertThat(holders.text("/content/0/orderId")).isEqualTo(admitted.text("orderId"));
        assertThat(holders.number("/content/0/number")).isEqualTo(1);
        var behind = admin.get(path + "/holders?after=" + admitted.text("orderId"));
        assertThat(behind.at("/content").size()).isZero();
        assertThat(admin.get(path + "/entries?outcome=LOST").code()).isEqualTo("INVALID_REQUEST");
        assertThat(admin.get("/api/sales/" + UUID.randomUUID() + "/holders").code())
                .isEqualTo("SALE_NOT_FOUND");
        late.get(path + "/entries").expect(403);
        TestClock.RUNNING.advance(Duration.ofDays(31));
        housekeeping.purge(history);
        assertThat(admin.get(path + "/entries").number("/page/totalElements")).isZero();
    }

    // Several instances.

    @Test
    @Tag("nightly")
    void two_instances_admit_from_one_pool(@Autowired Environment settings) {
        try (var another = new AnotherInstance(settings, Map.of())) {
            var sale =
                    merchant.created(
                            plan().quantity(100).startsAt(TestClock.now().plusSeconds(600)));
            assertThat(visitor.at(another.port()).get("/api/sales/" + sale).text("status"))
                    .isEqualTo("SCHEDULED");

            merchant.command(sale, "open").expect(200);
            var ports = List.of(admin.port(), another.port());
            var customers =
                    IntStream.range(0, 200)
                            .mapToObj(i -> Client.customer(ports.get(i % 2)))
                            .toList();
            var responses = atOnce(200, i -> enter(sale, customers.get(i)));

            assertThat(
                            responses.stream()
                                    .filter(response -> response.status() == 201)
                                    .map(response -> response.number("number")))
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(1, 100).boxed().toList());
            assertThat(responses.stream().filter(response -> response.status() != 201))
                    .extracting(TestResponse::code)
                    .containsOnly("SOLD_OUT");
        }
    }

    @Test
    @Tag("nightly")
    void without_redis_entries_get_503(@Autowired Environment settings) {
        var sale = merchant.opened(plan().quantity(5));
        try (var without = new AnotherInstance(settings, Map.of("spring.data.redis.port", "1"))) {
            var response = enter(sale, newGuest().at(without.port()));

            response.assertProblem(503, "SERVICE_UNAVAILABLE");
            assertThat(response.header("Retry-After")).isNotEmpty();
            assertThat(visitor.at(without.port()).get("/api/sales/" + sale).number("remaining"))
                    .isEqualTo(5);
        }
    }

    // Parts of an admission.

    @Test
    void a_customer_who_accepts_fewer_gets_what_is_left() {
        var sale = merchant.opened(plan().quantity(2).perCustomer(3));
        var guest = newGuest().withKey("up-to-three");
        var path = "/api/sales/" + sale + "/entries";
        var upToThree = "{\"quantity\":3,\"acceptsFewer\":true}";
        assertThat(enter(sale, newGuest(), 3).code()).isEqualTo("SOLD_OUT");

        var order = guest.post(path, upToThree).expect(201).orderId();

        assertThat(guest.get(order).number("/lines/0/quantity")).isEqualTo(2);
        assertThat(guest.post(path, upToThree).expect(201).orderId()).isEqualTo(order);
        assertThat(enter(sale, guest, 2).code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertUnits(sale, 2, 0, 2, 0, 0);
    }

    @Test
    void bottles_that_a_winner_cancels_go_to_the_waitlist_once_the_stock_has_them() {
        var sale = merchant.opened(plan().quantity(3).perCustomer(3).withWaitlist());
        var winner = newGuest();
        var next = newGuest();
        var order = enter(sale, winner, 3).orderId();
        enter(sale, next, 2).expect(202);
        saga.accept(order, new PricedLine(wine, LocalizedText.of("Almaviva"), PRICE, 3), WINDOW);
        winner.awaitStatus(order, "NOTPAYED");

        winner.post(order, "cancellation", Shop.linesOf(new OrderLine(wine, 2)));
        var adjusted = saga.await(order, OrderAdjusted.class);
        assertThat(me(sale, next).text("outcome")).isEqualTo("WAITLISTED");
        saga.settleStock(adjusted);
        saga.settleStock(adjusted);

        awaitAdmission(sale, next);
        assertUnits(sale, 3, 0, 3, 0, 0);
        saga.cancel(order, CancelReason.STOCK_LOST);
        await().until(() -> merchant.view(sale).number("remaining") > 0);
        assertUnits(sale, 3, 1, 2, 0, 0);
    }

    // Helpers.

    /// Reads the topic from now on, until the end of the test.
    private <M extends Message> TestTopic<M> open(Topic<M> topic) {
        var opened = TestTopic.open(topic);
        topics.add(opened);
        return opened;
    }

    /// Each guest enters so many times, in any order.
    private List<TestResponse> enterConcurrently(List<Client> customers, SaleId sale, int each) {
        // Concurrent requests that a machine with few cores can handle.
        var places = new Semaphore(400);
        List<Client> arrivals = new ArrayList<>();
        for (int i = 0; i < each; i++) {
            arrivals.addAll(customers);
        }
        Collections.shuffle(arrivals);
        return atOnce(
                arrivals.size(),
                i -> {
                    places.acquireUninterruptibly();
                    try {
                        return enterUntilDecided(sale, arrivals.get(i));
                    } finally {
                        places.release();
                    }
                });
    }

    private Client newGuest() {
        return shop.newCustomer();
    }

    private static TestResponse enter(SaleId sale, Client guest) {
        return enter(sale, guest, 1);
    }

    private static TestResponse enter(SaleId sale, Client guest, int quantity) {
        return guest.post("/api/sales/" + sale + "/entries", "{\"quantity\":" + quantity + "}");
    }

    /// Retries the request after a 503: on a busy machine an admission may take a while to be
    /// written, and until then the same customer's next request has no response.
    private TestResponse enterUntilDecided(SaleId sale, Client guest) {
        return await().pollInSameThread()
                .until(() -> enter(sale, guest), response -> response.status() != 503);
    }

    /// An open page that the server knows: a subscription is registered before its customer's
    /// orders are read.
    private GatewayFeed page(Client guest) {
        var reads = liveReads.count();
        var page = GatewayFeed.at(guest.port(), guest.token());
        await().until(() -> liveReads.count() > reads);
        return page;
    }

    private TestResponse leave(SaleId sale, Client guest) {
        return guest.delete("/api/sales/" + sale + "/entries/me");
    }

    private TestResponse me(SaleId sale, Client guest) {
        return guest.get("/api/sales/" + sale + "/entries/me");
    }

    private String reasonAgainst(String action, SaleId sale, Client guest) {
        return me(sale, guest).expect(200).body().at("/actions/" + action + "/reason").asString("");
    }

    private void awaitAdmission(SaleId sale, Client guest) {
        await().untilAsserted(
                        () -> assertThat(me(sale, guest).text("outcome")).isEqualTo("ADMITTED"));
    }

    private TestResponse request(SaleId sale, Client guest, int quantity) {
        var path = "/api/sales/" + sale + "/allocation-requests/me";
        return guest.put(path, "{\"quantity\":" + quantity + "}");
    }

    private TestResponse withdraw(SaleId sale, Client guest) {
        return guest.delete("/api/sales/" + sale + "/allocation-requests/me");
    }

    private TestResponse requests(SaleId sale) {
        return admin.get("/api/sales/" + sale + "/allocation-requests");
    }

    private TestResponse grant(SaleId sale, String request, int quantity) {
        var path = "/api/sales/" + sale + "/allocation-requests/" + request + "/grant";
        return admin.post(path, "{\"quantity\":" + quantity + "}");
    }

    private OrderPlaced grantedOrder(Client guest) {
        Predicate<OrderPlaced> isGranted =
                it ->
                        it.customerId().equals(guest.id())
                                && it.lines().getFirst().unitPrice() != null;
        return awaitAsTimePasses()
                .until(() -> saga.received(OrderPlaced.class, isGranted), it -> !it.isEmpty())
                .getFirst();
    }

    /// The order that grants the customer's request, after one that was rejected.
    private OrderPlaced granted(Client guest, @Nullable OrderId rejected) {
        return saga.await(
                OrderPlaced.class,
                it ->
                        it.customerId().equals(guest.id())
                                && it.saleId() == null
                                && !it.orderId().equals(rejected));
    }

    private TestResponse history(SaleId sale, String outcome) {
        return admin.get("/api/sales/" + sale + "/entries?outcome=" + outcome);
    }

    private void awaitHistory(SaleId sale, Client guest, String outcome) {
        await().untilAsserted(() ->
                assertThat(history(sale, outcome).at("/content"))
                        .extracting(it -> it.get("customerId").asString())
                        .contains(guest.id().toString()));
    }

    private long statistic(SaleId sale, String name) {
        return visitor.get("/api/sales/" + sale + "/statistics").number(name);
    }

    private void assertUnits(
            SaleId sale, long quantity, long free, long held, long sold, long withdrawn) {
        var audit =
                await().until(
                                () -> admin.get("/api/sales/" + sale + "/audit"),
                                it ->
                                        it.at("/redis/free").equals(it.at("/database/free"))
                                                && it.at("/redis/held")
                                                        .equals(it.at("/database/held"))
                                                && it.at("/redis/withdrawn")
                                                        .equals(it.at("/database/withdrawn")));
        assertThat(audit.number("drift")).isZero();
        assertThat(audit.number("quantity")).isEqualTo(quantity);
        assertThat(audit.number("free")).isEqualTo(free);
        assertThat(audit.number("held")).isEqualTo(held);
        assertThat(audit.number("sold")).isEqualTo(sold);
        assertThat(audit.number("withdrawn")).isEqualTo(withdrawn);
        assertThat(shop.brokenChecks()).isEmpty();
        assertThat(shop.brokenChecksSince(TestClock.now().minusSeconds(2))).isEmpty();
    }

    private void accept(OrderId order) {
        accept(order, WINDOW);
    }

    private void accept(OrderId order, Duration window) {
        saga.accept(order, new PricedLine(wine, LocalizedText.of("Almaviva"), PRICE, 1), window);
    }

    private OrderId toPay(OrderId order, Client guest) {
        accept(order);
        guest.awaitStatus(order, "NOTPAYED");
        return order;
    }

    /// The messages without duplicates: the sale may have been published more than once.
    private List<OrderPlaced> placedOf(SaleId sale) {
        return saga.received(OrderPlaced.class, it -> sale.equals(it.saleId())).stream()
                .distinct()
                .toList();
    }

    private List<OrderPlaced> awaitPlaced(int count, SaleId sale) {
        return await().until(() -> placedOf(sale), placed -> placed.size() >= count);
    }

    private boolean hasPool(SaleId sale) {
        return jdbc.sql("select exists (select from pool where pool_id = :id)")
                .param("id", sale.value())
                .query(Boolean.class)
                .single();
    }

    /// By the clock of Redis.
    private Instant firstArrival(SaleId sale) {
        return jdbc.sql("select min(arrived_at) from admission where pool_id = :id")
                .param("id", sale.value())
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    private static JsonNode withoutNow(TestResponse sale) {
        return ((ObjectNode) sale.body()).without("now");
    }
}
