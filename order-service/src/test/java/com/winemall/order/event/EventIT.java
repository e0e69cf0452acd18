package com.winemall.order.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.EntryDecided;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.order.QueueEvent.EventCalledOff;
import com.winemall.contracts.order.QueueEvent.QueueClosed;
import com.winemall.contracts.order.QueueEvent.QueueJoined;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerLeft;
import com.winemall.firstcome.Pools;
import com.winemall.order.OrderApplication;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.event.history.EntryHistory;
import com.winemall.order.live.OpenPage;
import com.winemall.starter.secret.LocalMall;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@OrderServiceTest
class EventIT {

    private static final long PRICE = 9_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final int port;
    private final JdbcClient jdbc;
    private final GuestList guests;
    private final EntryHistory history;
    private final Environment environment;
    private final Counter liveReads;
    private final Warehouse warehouse = new Warehouse();
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);
    private final TestTopic<OrderOutcome> outcomes = TestTopic.open(Topics.ORDER_OUTCOMES);
    private final TestTopic<EntryDecided> results = TestTopic.open(Topics.ORDER_ENTRIES);
    private final TestTopic<QueueEvent> queues = TestTopic.open(Topics.ORDER_QUEUES);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final Guest admin = Guest.admin();
    private final List<EventId> planned = new ArrayList<>();

    EventIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            GuestList guests,
            EntryHistory history,
            Environment environment,
            MeterRegistry meters) {
        this.liveReads = meters.get("winemall.live.reads").counter();
        this.history = history;
        this.port = port;
        this.jdbc = jdbc;
        this.guests = guests;
        this.environment = environment;
        warehouse.has(wine, 1_000_000);
    }

    /// Closes the events, whose timers would otherwise keep the service busy.
    @AfterEach
    void close() {
        planned.forEach(event -> post("/api/events/" + event + "/close", admin, null));
        warehouse.close();
        threads.close();
        orders.close();
        outcomes.close();
        results.close();
        queues.close();
    }

    // Many customers at once.

    @Test
    void a_crowd_gets_all_units_once() {
        var event = opened(plan().quantity(100));
        var crowd = Stream.generate(Guest::new).limit(400).toList();

        var answers = rush(crowd, event, 2);

        var admitted = answers.stream().filter(answer -> answer.status() == 201).toList();
        assertThat(admitted.stream().map(answer -> answer.number("number")))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 100).boxed().toList());
        assertThat(admitted.stream().map(Answer::guest).distinct()).hasSize(100);
        assertThat(admitted.stream().map(answer -> answer.text("orderId")).distinct()).hasSize(100);
        assertThat(
                        answers.stream()
                                .filter(answer -> answer.status() != 201)
                                .collect(Collectors.groupingBy(Answer::code))
                                .keySet())
                .isSubsetOf("SOLD_OUT", "ALREADY_ENTERED");
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() ->
                        assertThat(placedOf(event).stream().map(OrderPlaced::orderId))
                                .containsExactlyInAnyOrderElementsOf(
                                        admitted.stream().map(Answer::order).toList()));
        results.await(800, it -> it.eventId().equals(event));
        assertThat(view(event).text("status")).isEqualTo("SOLD_OUT");
        assertThat(view(event).number("remaining")).isZero();
        var statistics = get("/api/events/" + event + "/statistics", null);
        assertThat(statistics.number("requests")).isGreaterThanOrEqualTo(800);
        assertThat(statistics.number("admitted")).isEqualTo(100);
        assertThat(statistics.number("soldOut")).isPositive();
        assertThat(statistics.number("paid")).isZero();
        assertThat(statistics.at("/series/0/requests").asLong()).isPositive();
        assertUnits(event, 100, 0, 100, 0, 0);
        admitted.forEach(answer ->
                outcomes.send(
                        canceled(
                                answer.order(),
                                Objects.requireNonNull(answer.guest()),
                                CancelReason.STOCK_LOST)));
        await().atMost(TIMEOUT).until(() -> view(event).number("remaining") == 100);
        assertUnits(event, 100, 100, 0, 0, 0);
    }

    @Test
    void an_admitted_entry_is_an_order_of_the_event() {
        var event = opened(plan().quantity(3).perCustomer(2));
        var guest = new Guest();

        var entry = enter(event, guest, 2);

        assertThat(entry.status()).isEqualTo(201);
        assertThat(entry.text("outcome")).isEqualTo("ADMITTED");
        assertThat(entry.number("number")).isEqualTo(1);
        var placed = (OrderPlaced) orders.await(it -> isOf(it, event));
        assertThat(placed.orderId()).isEqualTo(entry.order());
        assertThat(placed.customerId()).isEqualTo(guest.id());
        assertThat(placed.lines()).containsExactly(new OrderLine(wine, 2));
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.CANCEL);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofMinutes(5));
        var order = get("/api/orders/" + entry.order(), guest);
        assertThat(order.text("eventId")).isEqualTo(event.toString());
        assertThat(order.text("status")).isEqualTo("PENDING");
        var mine = get("/api/events/" + event + "/entries/me", guest);
        assertThat(mine.order()).isEqualTo(entry.order());
        assertThat(mine.number("number")).isEqualTo(1);
        assertThat(mine.text("receipt")).isNotEmpty();
        var result = results.await(it -> it.eventId().equals(event));
        assertThat(result)
                .isEqualTo(
                        new EntryDecided(
                                event,
                                guest.id(),
                                "ADMITTED",
                                entry.order(),
                                1L,
                                result.decidedAt()));
    }

    @Test
    void the_same_request_gets_the_same_answer() {
        var event = opened(plan().quantity(10).perCustomer(2));
        var guest = new Guest();

        var answers =
                Stream.generate(() -> async(() -> enter(event, guest, 1, "once", null)))
                        .limit(20)
                        .toList()
                        .stream()
                        .map(CompletableFuture::join)
                        .toList();

        assertThat(answers.stream().map(Answer::status).distinct()).containsExactly(201);
        assertThat(answers.stream().map(Answer::order).distinct()).hasSize(1);
        assertThat(answers.stream().map(answer -> answer.number("number")).distinct())
                .containsExactly(1L);
        assertThat(enter(event, guest, 2, "once", null).code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        var other = enter(event, guest, 1, "twice", null);
        assertThat(other.code()).isEqualTo("ALREADY_ENTERED");
        assertThat(other.text("orderId")).isEqualTo(answers.getFirst().text("orderId"));
        assertThat(enter(event, guest, 1, "x".repeat(256), null).code())
                .isEqualTo("INVALID_REQUEST");
    }

    @Test
    void ineligible_customers_are_refused_and_counted() {
        var event = opened(plan().quantity(10));
        var guest = new Guest();
        guests.refuse(guest.id());
        assertThat(enter(event, new Guest(), 1).status()).isEqualTo(201);

        var answer = enter(event, guest, 1);

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.code()).isEqualTo("INELIGIBLE");
        assertThat(statistic(event, "ineligible")).isEqualTo(1);
        assertThat(statistic(event, "requests")).isEqualTo(2);
        assertThat(results.await(it -> it.customerId().equals(guest.id())).outcome())
                .isEqualTo("INELIGIBLE");
    }

    @Test
    void an_account_does_not_count_in_events_that_opened_before_its_period() {
        var event = opened(plan().quantity(10));
        var now = Instant.now();
        var id = new CustomerId(UUID.randomUUID());
        var tooLate = new Guest(id, TestTokens.secondAccount(id, now.plusSeconds(60)));
        var inTime = new Guest(id, TestTokens.secondAccount(id, now.minusSeconds(3600)));

        assertThat(enter(event, tooLate, 1).code()).isEqualTo("INELIGIBLE");
        assertThat(enter(event, inTime, 1).status()).isEqualTo(201);
    }

    // Returned units.

    @Test
    void a_returned_unit_goes_to_the_first_in_the_queue() {
        var event = opened(plan().quantity(1).waitingLine());
        var first = new Guest();
        var second = new Guest();
        var third = new Guest();
        var entry = enter(event, first, 1);
        assertThat(enter(event, second, 1).number("position")).isEqualTo(1);
        assertThat(enter(event, third, 1).number("position")).isEqualTo(2);
        assertThat(enter(event, second, 1).status()).isEqualTo(202);
        assertThat(view(event).number("waiting")).isEqualTo(2);
        var page = page(second);
        var behind = page(third);

        outcomes.send(canceled(entry.order(), first, CancelReason.STOCK_LOST));

        var placed =
                (OrderPlaced)
                        orders.await(it ->
                                it instanceof OrderPlaced order
                                        && order.customerId().equals(second.id()));
        assertThat(placed.eventId()).isEqualTo(event);
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.RESERVE);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofHours(24));
        page.awaitFrame("queue", event, "ADMITTED");
        page.close();
        var position = behind.awaitFrame("queue", event, "WAITING").get("position");
        assertThat(position.asInt()).isEqualTo(1);
        behind.close();
        var mine = me(event, second);
        assertThat(mine.text("outcome")).isEqualTo("ADMITTED");
        assertThat(mine.number("number")).isEqualTo(2);
        assertThat(mine.order()).isEqualTo(placed.orderId());
        assertThat(me(event, third).number("position")).isEqualTo(1);
        assertThat(me(event, first).code()).isEqualTo("ENTRY_NOT_FOUND");
        results.await(it -> it.customerId().equals(second.id()) && it.outcome().equals("ADMITTED"));
        outcomes.send(canceled(placed.orderId(), second, CancelReason.CUSTOMER_REQUEST));
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(me(event, third).text("outcome")).isEqualTo("ADMITTED"));
        assertUnits(event, 1, 0, 1, 0, 0);
    }

    @Test
    void an_event_has_its_own_time_to_pay_for_customers_from_its_queue() {
        var event = opened(plan().quantity(1).waitingLine());
        var first = new Guest();
        var second = new Guest();
        assertThat(view(event).text("paymentWindow")).isEqualTo("PT24H");
        assertThat(change(event, "{\"paymentWindow\":\"PT90M\"}").text("paymentWindow"))
                .isEqualTo("PT1H30M");
        var entry = enter(event, first, 1);
        enter(event, second, 1);

        outcomes.send(canceled(entry.order(), first, CancelReason.STOCK_LOST));

        // The second message is repeated from the stored order.
        orders.await(
                2, it -> it instanceof OrderPlaced order && order.customerId().equals(second.id()));
        assertThat(placedOf(event))
                .extracting(OrderPlaced::customerId, OrderPlaced::paymentWindow, OrderPlaced::zone)
                .containsExactly(
                        tuple(first.id(), Duration.ofMinutes(5), "Asia/Seoul"),
                        tuple(second.id(), Duration.ofMinutes(90), "Asia/Seoul"));
    }

    @Test
    void a_customer_leaves_the_queue_and_the_others_move_up() {
        var event = opened(plan().quantity(1).waitingLine());
        var admitted = new Guest();
        var second = new Guest();
        var third = new Guest();
        enter(event, admitted, 1);
        enter(event, second, 1);
        enter(event, third, 1);
        var otherTab = page(second);

        var left = leave(event, second);

        assertThat(left.status()).isEqualTo(204);
        otherTab.awaitFrame("queue", event, "LEFT");
        otherTab.close();
        assertThat(me(event, second).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertThat(me(event, third).number("position")).isEqualTo(1);
        assertThat(view(event).number("waiting")).isEqualTo(1);
        for (var guest : List.of(second, admitted, new Guest())) {
            var refused = leave(event, guest);
            assertThat(refused.status()).isEqualTo(404);
            assertThat(refused.code()).isEqualTo("NOT_IN_QUEUE");
        }
        assertThat(leave(new EventId(UUID.randomUUID()), second).code())
                .isEqualTo("EVENT_NOT_FOUND");
        assertThat(enter(event, second, 1).number("position")).isEqualTo(2);
        assertUnits(event, 1, 0, 1, 0, 0);
    }

    @Test
    void a_deleted_account_loses_its_place_in_the_queue_and_the_others_move_up() {
        var event = opened(plan().quantity(1).waitingLine());
        var admitted = new Guest();
        var gone = new Guest();
        var next = new Guest();
        var entry = enter(event, admitted, 1);
        enter(event, gone, 1);
        enter(event, next, 1);

        try (TestTopic<UserEvent> members = TestTopic.open(Topics.USER_EVENTS)) {
            var left = new CustomerLeft(gone.id(), 2, Instant.now());
            members.send(left);
            members.send(left);
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(me(event, next).number("position")).isEqualTo(1));
        outcomes.send(canceled(entry.order(), admitted, CancelReason.STOCK_LOST));

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(me(event, next).text("outcome")).isEqualTo("ADMITTED"));
        assertThat(me(event, gone).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertUnits(event, 1, 0, 1, 0, 0);
    }

    @Test
    void without_a_queue_a_returned_unit_is_for_the_next_customer() {
        var event = opened(plan().quantity(1));
        var first = new Guest();
        var entry = enter(event, first, 1);
        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("SOLD_OUT");

        outcomes.send(completed(entry.order(), first, Instant.now().plusMillis(300)));
        await().atMost(TIMEOUT).until(() -> status(entry.order(), first).equals("TIMEOUT"));
        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("SOLD_OUT");
        outcomes.send(canceled(entry.order(), first, 9, CancelReason.PAYMENT_TIMEOUT));

        await().atMost(TIMEOUT).until(() -> view(event).number("remaining") == 1);
        assertThat(view(event).text("status")).isEqualTo("OPEN");
        var again = enter(event, first, 1);
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.number("number")).isEqualTo(2);
        assertThat(again.order()).isNotEqualTo(entry.order());
        assertThat(statistic(event, "timedOut")).isEqualTo(1);
    }

    @Test
    void paid_units_count_for_the_limit_until_they_are_refunded() {
        var event = opened(plan().quantity(5).perCustomer(2));
        var guest = new Guest();
        var entry = enter(event, guest, 1);
        pay(entry.order(), guest);

        assertUnits(event, 5, 4, 0, 1, 0);
        assertThat(statistic(event, "paid")).isEqualTo(1);
        var second = enter(event, guest, 1);
        assertThat(second.status()).isEqualTo(201);
        pay(second.order(), guest);
        assertThat(enter(event, guest, 1).code()).isEqualTo("ALREADY_ENTERED");
        post("/api/orders/" + entry.order() + "/cancellation", guest, null);
        assertThat(enter(event, guest, 1).code()).isEqualTo("ALREADY_ENTERED");
        outcomes.send(canceled(entry.order(), guest, 9, CancelReason.CUSTOMER_REQUEST));
        await().atMost(TIMEOUT).until(() -> view(event).number("remaining") == 4);
        assertThat(enter(event, guest, 1).status()).isEqualTo(201);
        assertUnits(event, 5, 3, 1, 1, 0);
        assertThat(statistic(event, "cancelled")).isEqualTo(1);
    }

    // The waiting room.

    @Test
    void arrivals_above_the_rate_get_a_ticket_of_the_waiting_room() {
        var event = opened(plan().quantity(10).arrivalsPerSecond(1));
        assertThat(enter(event, new Guest(), 1).status()).isEqualTo(201);
        var guest = new Guest();

        var queued = enter(event, guest, 1);

        assertThat(queued.status()).isEqualTo(202);
        assertThat(queued.text("outcome")).isEqualTo("QUEUED");
        assertThat(queued.number("position")).isEqualTo(1);
        assertThat(queued.number("retryAfter")).isEqualTo(1);
        assertThat(queued.header("Retry-After")).isEqualTo("1");
        var ticket = queued.text("ticket");
        assertThat(me(event, guest).text("ticket")).isEqualTo(ticket);
        assertThat(enter(event, guest, 1, null, ticket).text("outcome")).isEqualTo("QUEUED");
        assertThat(enter(event, new Guest(), 1, null, ticket).code()).isEqualTo("INVALID_TICKET");
        assertThat(enter(event, guest, 1, null, "forged").code()).isEqualTo("INVALID_TICKET");
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> enter(event, guest, 1, null, ticket).status() == 201);
        assertThat(statistic(event, "queued")).isEqualTo(1);
    }

    // Opening and closing.

    @Test
    void an_event_contains_the_servers_time_for_countdowns() {
        var scheduled = created(plan());
        var open = opened(plan());
        var before = Instant.now().minusMillis(1);

        for (var event : List.of(scheduled, open)) {
            assertThat(Instant.parse(view(event).text("now"))).isBetween(before, Instant.now());
        }
    }

    @Test
    void an_event_opens_at_its_start() {
        var startsAt = Instant.now().plusSeconds(5).truncatedTo(ChronoUnit.MICROS);
        var event = created(plan().quantity(5).startsAt(startsAt));
        assertThat(view(event).text("status")).isEqualTo("SCHEDULED");
        assertThat(view(event).number("remaining")).isEqualTo(5);
        await().atMost(TIMEOUT)
                .until(() -> !warehouse.allotments(event).isEmpty() && hasPool(event));

        assertThat(Instant.now()).isBefore(startsAt);
        var early = enter(event, new Guest(), 1);
        assertThat(early.code()).isEqualTo("EVENT_NOT_OPEN");
        assertThat(view(event).text("status")).isEqualTo("SCHEDULED");
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> enter(event, new Guest(), 1).status() == 201);
        assertThat(firstArrival(event)).as("of a click just before it").isEqualTo(startsAt);
        assertThat(view(event).text("status")).isEqualTo("OPEN");
    }

    @Test
    void a_batch_of_entries_gets_the_answers_of_single_ones_or_is_told_to_come_alone() {
        var event = opened(plan().quantity(1));
        var unknown = new EventId(UUID.randomUUID());
        var first = new Guest();

        var replies =
                batch(
                        List.of(
                                batched(event, "no token", false),
                                batched(event, first.token(), false),
                                batched(unknown, first.token(), false),
                                batched(event, new Guest().token(), false)));

        assertThat(replies.get(0)).isEmpty();
        assertThat(replies.get(2)).isEmpty();
        var admitted = JSON.readTree(replies.at("/1/response/body").asString());
        assertThat(replies.at("/1/response/status").asInt()).isEqualTo(201);
        assertThat(replies.at("/1/response/headers/Location").asString())
                .isEqualTo("/api/orders/" + admitted.path("orderId").asString());
        assertThat(admitted.path("orderId"))
                .isEqualTo(
                        get("/api/events/" + event + "/entries/me", first).body().path("orderId"));
        assertThat(replies.at("/3/response/status").asInt()).isEqualTo(409);
        assertThat(JSON.readTree(replies.at("/3/response/body").asString()))
                .isEqualTo(enter(event, new Guest(), 1).body());
    }

    @Test
    void in_the_holidays_a_batch_admits_no_entry() {
        var event = opened(plan().quantity(1));
        var closure =
                "{\"until\":\"%s\",\"message\":{\"ko\":\"휴무\",\"en\":\"Away\"}}"
                        .formatted(Instant.now().plusSeconds(60));
        assertThat(send(port, "/api/closure", admin, "PUT", closure, Map.of()).status())
                .isEqualTo(200);
        try {
            assertThat(batch(List.of(batched(event, new Guest().token(), false))).get(0)).isEmpty();
            assertThat(enter(event, new Guest(), 1).code()).isEqualTo("SHOP_CLOSED");
        } finally {
            send(port, "/api/closure", admin, "DELETE", null, Map.of());
        }
    }

    @Test
    void the_sagas_of_a_crowd_start_when_it_has_its_answers() {
        var event = opened(plan().quantity(20));
        var crowd =
                Stream.generate(() -> batched(event, new Guest().token(), false))
                        .limit(20)
                        .toList();

        assertThat(batch(crowd))
                .allSatisfy(it -> assertThat(it.at("/response/status").asInt()).isEqualTo(201));

        await().atMost(TIMEOUT).until(() -> placedOf(event).size() == 20);
    }

    @Test
    void a_rehearsal_is_due_minutes_before_a_start_and_leaves_no_entry() {
        var event = created(plan().quantity(5).startsAt(Instant.now().plusSeconds(300)));
        await().atMost(TIMEOUT)
                .until(() -> get("/entry-batches/rehearsal", null).body().has("eventId"));

        var replies = batch(Collections.nCopies(4, batched(event, "", true)));

        assertThat(replies)
                .extracting(it -> it.at("/response/status").asInt())
                .containsExactly(201, 409, 409, 409);
        assertThat(statistic(event, "requests")).isZero();
        assertThat(view(event).number("remaining")).isEqualTo(5);
        assertThat(placedOf(event)).isEmpty();
    }

    private JsonNode batch(List<Map<String, Object>> entries) {
        return post("/entry-batches", null, JSON.writeValueAsString(Map.of("entries", entries)))
                .body()
                .get("replies");
    }

    private static Map<String, Object> batched(EventId event, String token, boolean rehearsal) {
        return Map.of(
                "eventId", event.toString(), "token", token, "quantity", 1, "rehearsal", rehearsal);
    }

    @Test
    void an_operator_can_open_an_event_early() {
        var event = created(plan().quantity(5).startsAt(Instant.now().plusSeconds(600)));
        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("EVENT_NOT_OPEN");

        var opened = post("/api/events/" + event + "/open", admin, null);

        assertThat(opened.status()).isEqualTo(200);
        assertThat(opened.text("status")).isEqualTo("OPEN");
        assertThat(opened.number("price")).isEqualTo(PRICE);
        assertThat(enter(event, new Guest(), 1).status()).isEqualTo(201);
        assertThat(post("/api/events/" + event + "/open", admin, null).status()).isEqualTo(200);
        assertThat(warehouse.allotments(event)).hasSize(1);
    }

    @Test
    void an_event_without_a_price_sells_at_the_list_price() {
        var event = opened(plan().quantity(5).price(null));

        assertThat(view(event).number("price")).isEqualTo(Warehouse.LIST_PRICE);
    }

    @Test
    void an_event_without_enough_stock_stays_scheduled_with_the_reason() {
        warehouse.has(wine, 4);
        var event = created(plan().quantity(5).startsAt(Instant.now().plusSeconds(600)));

        var refused = post("/api/events/" + event + "/open", admin, null);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.code()).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(refused.number("available")).isEqualTo(4);
        assertThat(view(event).text("status")).isEqualTo("SCHEDULED");
        assertThat(view(event).text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(view(event).number("available")).isEqualTo(4);
        warehouse.has(wine, 5);
        assertThat(post("/api/events/" + event + "/open", admin, null).status()).isEqualTo(200);
        assertThat(view(event).body().has("reason")).isFalse();
    }

    @Test
    void a_planned_event_asks_for_its_units_at_once_and_says_how_many_are_missing() {
        warehouse.has(wine, 4);

        var answer = post("/api/events", admin, plan().product(wine).quantity(10).json());

        var event = new EventId(UUID.fromString(answer.text("id")));
        assertThat(answer.number("missing")).isEqualTo(6);
        assertThat(answer.text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        warehouse.receives(event, 6);
        await().atMost(TIMEOUT).until(() -> !view(event).body().has("missing"));
        assertThat(change(event, "{\"quantity\":12}").number("missing")).isEqualTo(2);
        assertThat(warehouse.earmarks(event))
                .extracting(EarmarkStock::version, EarmarkStock::quantity)
                .containsExactly(tuple(1, 10), tuple(2, 12));
        assertThat(get("/audit/sale-events?limit=1000", admin).body().toString())
                .contains(event.toString());
        post("/api/events/" + event + "/close", admin, null);
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        assertThat(warehouse.isReturned(event)).isTrue();
    }

    @Test
    void an_earmark_is_repeated_without_making_the_event_due_for_an_older_version() {
        warehouse.has(wine, 4);
        var event = created(plan().quantity(10).startsAt(Instant.now().plusSeconds(600)));
        await().atMost(TIMEOUT).until(() -> view(event).body().has("missing"));

        assertThat(
                        jdbc.sql(
                                        "select due_at > now() + interval '500 seconds' from sale_event where id = ?")
                                .param(event.value())
                                .query(Boolean.class)
                                .single())
                .isTrue();
        warehouse.has(wine, 10);
        jdbc.sql(
                        "update sale_event set earmark_at = earmark_at - interval '30 seconds' where id = ?")
                .param(event.value())
                .update();

        await().atMost(TIMEOUT).until(() -> !view(event).body().has("missing"));
        assertThat(internalStatus(event)).isEqualTo("SCHEDULED");
    }

    @Test
    void an_event_that_an_older_version_planned_asks_for_its_units() {
        var event = created(plan());

        jdbc.sql(
                        "update sale_event set allotments = 0, available = null, quantity = 7 where id = :id")
                .param("id", event.value())
                .update();

        await().atMost(TIMEOUT).until(() -> warehouse.earmarks(event).getLast().quantity() == 7);
    }

    @Test
    void an_event_without_enough_stock_at_its_start_retries() {
        warehouse.has(wine, 0);
        var event = created(plan().quantity(5).startsAt(Instant.now()));
        await().atMost(TIMEOUT).until(() -> view(event).body().has("reason"));

        warehouse.has(wine, 5);

        await().atMost(TIMEOUT).until(() -> view(event).text("status").equals("OPEN"));
    }

    @Test
    void while_product_service_is_down_opening_answers_503_and_works_later() {
        warehouse.silent(true);
        var event = created(plan().quantity(5).startsAt(Instant.now().plusSeconds(600)));

        var unanswered = post("/api/events/" + event + "/open", admin, null);

        assertThat(unanswered.status()).isEqualTo(503);
        assertThat(unanswered.header("Retry-After")).isNotEmpty();
        warehouse.silent(false);
        await().atMost(TIMEOUT).until(() -> view(event).text("status").equals("OPEN"));
        assertThat(warehouse.allotments(event).stream().distinct()).hasSize(1);
    }

    @Test
    void a_closed_event_keeps_its_units_until_no_order_needs_them() {
        var event = opened(plan().quantity(2).waitingLine());
        var guest = new Guest();
        var late = new Guest();
        var entry = enter(event, guest, 1, "lost answer", null);
        assertThat(enter(event, new Guest(), 1).status()).isEqualTo(201);
        assertThat(enter(event, late, 1).status()).isEqualTo(202);
        assertThat(get("/api/events/" + event + "/admissions", null).code())
                .isEqualTo("WRONG_STATUS");

        var closed = post("/api/events/" + event + "/close", admin, null);

        assertThat(closed.text("status")).isEqualTo("CLOSED");
        assertThat(enter(event, new Guest(), 1, "too late", null).code()).isEqualTo("EVENT_CLOSED");
        assertThat(enter(event, guest, 1).code()).isEqualTo("EVENT_CLOSED");
        assertThat(enter(event, guest, 1, "lost answer", null).text("orderId"))
                .isEqualTo(entry.text("orderId"));
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("SETTLED"));
        assertThat(me(event, late).code()).isEqualTo("ENTRY_NOT_FOUND");
        var joined = (QueueJoined) queues.await(it -> it.customerId().equals(late.id()));
        assertThat(joined.position()).isEqualTo(1);
        var unserved =
                queues.await(it -> it instanceof QueueClosed && it.customerId().equals(late.id()));
        assertThat(unserved.eventName()).isEqualTo("Noon");
        assertThat(unserved.ticket()).isEqualTo(joined.ticket());
        assertThat(me(event, guest).text("orderId")).isEqualTo(entry.text("orderId"));
        assertThat(warehouse.isReturned(event)).isFalse();
        for (var placed : placedOf(event)) {
            outcomes.send(
                    completed(
                            placed.orderId(), placed.customerId(), Instant.now().plusSeconds(300)));
        }
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        assertThat(warehouse.isReturned(event)).isTrue();
        outcomes.send(canceled(entry.order(), guest, 9, CancelReason.CUSTOMER_REQUEST));
        await().atMost(TIMEOUT).untilAsserted(() -> assertUnits(event, 2, 0, 1, 0, 1));
        assertThat(post("/api/events/" + event + "/open", admin, null).code())
                .isEqualTo("WRONG_STATUS");
        assertThat(post("/api/events/" + event + "/pause", admin, null).code())
                .isEqualTo("WRONG_STATUS");
        assertThat(post("/api/events/" + event + "/close", admin, null).status()).isEqualTo(200);
        assertThat(view(event).number("remaining")).isZero();
    }

    // Calling off.

    @Test
    void calling_an_event_off_cancels_and_refunds_its_orders_and_tells_each_customer_once() {
        var event = opened(plan().quantity(4).waitingLine());
        var guests = Stream.generate(Guest::new).limit(5).toList();
        var entries = guests.stream().map(guest -> enter(event, guest, 1)).toList();
        var paid = entries.get(0).order();
        var unpaid = entries.get(1).order();
        var pending = entries.get(2).order();
        var paying = entries.get(3).order();
        pay(paid, guests.get(0));
        wish(event, guests.get(0), 1);
        outcomes.send(completed(unpaid, guests.get(1), Instant.now().plusSeconds(300)));
        var payment = startPaying(paying, guests.get(3));
        var path = "/api/events/" + event + "/cancellation";
        assertThat(post(path, admin, "{\"message\":\" \"}").code()).isEqualTo("INVALID_REQUEST");
        assertThat(post(path, guests.get(0), "{\"message\":\"No.\"}").status()).isEqualTo(403);
        assertThat(get(path, admin).status()).isEqualTo(404);

        assertThat(post(path, admin, "{\"message\":\"Corked.\"}").status()).isEqualTo(200);

        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("EVENT_CLOSED");
        assertThat(view(event).text("calledOff")).isEqualTo("Corked.");
        orders.await(it ->
                it instanceof OrderEvent.OrderCancelRequested && it.orderId().equals(pending));
        outcomes.send(canceled(pending, guests.get(2), CancelReason.OPERATOR));
        await().atMost(TIMEOUT).until(() -> get(path, admin).number("open") == 1);
        assertThat(get(path, admin).at("/finished").asBoolean()).isFalse();
        outcomes.send(new OrderStockCommitted(paying, 5, guests.get(3).id()));
        payment.join();
        for (var order : List.of(paid, paying)) {
            orders.await(it ->
                    it instanceof OrderEvent.OrderRefunded refund
                            && refund.orderId().equals(order)
                            && refund.amount() == PRICE);
        }
        post(path, admin, "{\"message\":\"Again.\"}");
        var done =
                await().atMost(TIMEOUT)
                        .until(() -> get(path, admin), it -> it.at("/finished").asBoolean());
        assertThat(done.number("cancelled")).isEqualTo(4);
        assertThat(done.number("told")).isEqualTo(5);
        queues.await(
                5,
                it ->
                        it instanceof EventCalledOff off
                                && off.eventId().equals(event)
                                && off.message().equals("Corked."));
        assertThat(queues.messages())
                .noneMatch(it -> it instanceof QueueClosed && it.eventId().equals(event));
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        var wish = wishes(event).at("/content/0/id").asString();
        assertThat(grant(event, wish, 1).code()).isEqualTo("WRONG_STATUS");
        assertUnits(event, 4, 0, 1, 2, 1);
    }

    @Test
    void a_call_off_that_fails_halfway_goes_on_where_it_stopped() {
        var event = opened(plan().quantity(120));
        rush(Stream.generate(Guest::new).limit(120).toList(), event, 1);
        var path = "/api/events/" + event + "/cancellation";
        var cancelled =
                jdbc.sql("select count(cancel_reason) from customer_order where event_id = :id")
                        .param("id", event.value());
        // The second step fails at its last statement, as if the process had died before the
        // commit.
        jdbc.sql("create sequence crashes").update();
        jdbc.sql(
                        """
                        create trigger crash before update on event_call_off for each row
                        when (1 / (case when old.told > 0 then nextval('crashes') * 0 end) = 0)
                        execute function suppress_redundant_updates_trigger()
                        """)
                .update();
        try {
            post(path, admin, "{\"message\":\"Corked.\"}");
            await().atMost(TIMEOUT)
                    .until(() ->
                            jdbc.sql("select last_value from crashes").query(Long.class).single()
                                    > 1);
            assertThat(cancelled.query(Long.class).single()).isEqualTo(100);
        } finally {
            jdbc.sql("drop sequence crashes cascade").update();
        }

        await().atMost(TIMEOUT).until(() -> cancelled.query(Long.class).single() == 120);
        placedOf(event)
                .forEach(it ->
                        outcomes.send(
                                canceled(
                                        it.orderId(),
                                        new Guest(it.customerId(), ""),
                                        CancelReason.OPERATOR)));
        var done =
                await().atMost(TIMEOUT)
                        .until(() -> get(path, admin), it -> it.at("/finished").asBoolean());
        assertThat(done.number("cancelled")).isEqualTo(120);
        assertThat(done.number("told")).isEqualTo(120);
    }

    @Test
    void a_call_off_cancels_orders_before_all_admissions_are_stored() {
        var event = opened(plan().quantity(2));
        var guest = new Guest();
        var order = enter(event, guest, 1).order();
        outcomes.send(completed(order, guest, Instant.now().plusSeconds(300)));
        await().atMost(TIMEOUT).until(() -> status(order, guest).equals("NOTPAYED"));
        var path = "/api/events/" + event + "/cancellation";
        var move = "update sale_event set status = ? where id = ?";
        // Its pool does not settle, as without Redis.
        jdbc.sql(move).params("CLOSING", event.value()).update();

        post(path, admin, "{\"message\":\"Corked.\"}");

        await().atMost(TIMEOUT).until(() -> status(order, guest).equals("CANCELLED"));
        assertThat(get(path, admin).number("told")).isZero();
        assertThat(get(path, admin).at("/finished").asBoolean()).isFalse();
        jdbc.sql(move).params("OPEN", event.value()).update();
        post("/api/events/" + event + "/close", admin, null);
        await().atMost(TIMEOUT).until(() -> get(path, admin).at("/finished").asBoolean());
        assertThat(get(path, admin).number("told")).isEqualTo(1);
    }

    // More units.

    @Test
    void more_units_for_a_sold_out_event_go_to_its_queue_first() {
        warehouse.has(wine, 4);
        var event = opened(plan().quantity(1).waitingLine());
        var guests = Stream.generate(Guest::new).limit(3).toList();
        guests.forEach(guest -> enter(event, guest, 1));
        var end = Instant.now().plusSeconds(5_000).truncatedTo(ChronoUnit.MICROS).toString();
        var more = "{\"quantity\":%d,\"endsAt\":\"%s\"}";

        var refused = change(event, more.formatted(5, end));
        assertThat(refused.code()).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(refused.number("available")).isEqualTo(4);
        assertThat(view(event).text("endsAt")).isNotEqualTo(end);
        var grown = change(event, more.formatted(4, end));
        warehouse.repeats(warehouse.allotments(event));

        assertThat(grown.number("quantity")).isEqualTo(4);
        assertThat(grown.text("endsAt")).isEqualTo(end);
        await().atMost(TIMEOUT).until(() -> placedOf(event).size() == 3);
        assertThat(me(event, guests.get(1)).number("number")).isEqualTo(2);
        assertThat(me(event, guests.get(2)).number("number")).isEqualTo(3);
        assertThat(enter(event, new Guest(), 1).number("number")).isEqualTo(4);
        assertThat(enter(event, new Guest(), 1).text("outcome")).isEqualTo("WAITING");
        assertUnits(event, 4, 0, 4, 0, 0);
    }

    @Test
    void a_pool_that_settles_locks_its_event_first_like_one_that_grows(
            @Autowired Pools pools, @Autowired TransactionOperations transaction) {
        var event = opened(plan().quantity(1));
        var id = event.value();
        var isWaitedFor =
                "select exists (select from pg_stat_activity where ? = any(pg_blocking_pids(pid)))";

        transaction.executeWithoutResult(_ -> {
            int session =
                    jdbc.sql("select pg_backend_pid() from sale_event where id = ? for update")
                            .param(id)
                            .query(Integer.class)
                            .single();
            threads.execute(() -> pools.close(id));
            await().atMost(TIMEOUT)
                    .until(() ->
                            jdbc.sql(isWaitedFor).param(session).query(Boolean.class).single());
            // Shorter than PostgreSQL takes to end a deadlock.
            jdbc.sql("set local lock_timeout = '500ms'").update();
            // By nothing, so that the pool still agrees with its event.
            pools.grow(id, 0);
        });

        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
    }

    // Wishes for more.

    @Test
    void what_an_event_leaves_goes_to_its_wishes_before_it_is_returned() {
        var event = opened(plan().quantity(5));
        var guests = Stream.generate(Guest::new).limit(3).toList();
        for (var guest : guests) {
            var entry = enter(event, guest, 1);
            outcomes.send(completed(entry.order(), guest, Instant.now().plusSeconds(300)));
            wish(event, guest, 2);
        }

        post("/api/events/" + event + "/close", admin, null);

        var first = wished(guests.get(0));
        var second = wished(guests.get(1));
        assertThat(first.eventId()).isEqualTo(event);
        assertThat(first.lines()).containsExactly(new OrderLine(wine, 1, PRICE));
        assertThat(first.paymentWindow()).isEqualTo(Duration.ofHours(24));
        outcomes.send(completed(first.orderId(), guests.get(0), Instant.now().plusSeconds(300)));
        outcomes.send(completed(second.orderId(), guests.get(1), Instant.now().plusMillis(500)));
        await().atMost(TIMEOUT)
                .until(() -> status(second.orderId(), guests.get(1)).equals("TIMEOUT"));
        assertThat(warehouse.isReturned(event)).isFalse();
        assertThat(wishes(event).at("/content/0/customerId").asString())
                .isEqualTo(guests.get(2).id().toString());

        outcomes.send(canceled(second.orderId(), guests.get(1), 9, CancelReason.PAYMENT_TIMEOUT));

        var third = wished(guests.get(2));
        assertThat(third.lines()).containsExactly(new OrderLine(wine, 1, PRICE));
        outcomes.send(canceled(third.orderId(), guests.get(2), CancelReason.STOCK_OUT));
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        assertThat(placedOf(event)).hasSize(6);
        assertUnits(event, 5, 0, 3, 0, 2);
    }

    @Test
    void staff_grant_a_late_wish_once_from_what_is_for_sale() {
        var event = opened(plan().quantity(5));
        var guest = new Guest();
        var entry = enter(event, guest, 1);
        assertThat(wish(event, guest, 3).status()).isEqualTo(200);
        var early = wishes(event).at("/content/0/id").asString();
        assertThat(grant(event, early, 2).code()).isEqualTo("EVENT_NOT_CLOSED");
        withdraw(event, guest);
        outcomes.send(completed(entry.order(), guest, Instant.now().plusSeconds(300)));
        post("/api/events/" + event + "/close", admin, null);
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        wish(event, guest, 3);
        var id = wishes(event).at("/content/0/id").asString();
        assertThat(grant(event, id, 4).code()).isEqualTo("INVALID_REQUEST");

        var refusal = async(() -> grant(event, id, 2));
        var refused = granted(guest, null);
        outcomes.send(canceled(refused.orderId(), guest, CancelReason.STOCK_OUT));
        assertThat(refusal.join().code()).isEqualTo("NOT_ENOUGH_STOCK");
        var grants = Stream.generate(() -> async(() -> grant(event, id, 2))).limit(3).toList();
        var placed = granted(guest, refused.orderId());
        outcomes.send(completed(placed.orderId(), guest, Instant.now().plusSeconds(600)));

        assertThat(grants.stream().map(CompletableFuture::join).map(Answer::order))
                .containsOnly(placed.orderId());
        assertThat(grants.stream().map(CompletableFuture::join).map(Answer::code))
                .containsExactlyInAnyOrder("", "WISH_GRANTED", "WISH_GRANTED");
        assertThat(placed.lines()).containsExactly(new OrderLine(wine, 2, PRICE));
        assertThat(placed.whenOutOfStock()).isEqualTo(WhenOutOfStock.CANCEL);
        assertThat(placed.paymentWindow()).isEqualTo(Duration.ofHours(24));
        var mine = get("/api/events/" + event + "/wishes/me", guest);
        assertThat(mine.number("granted")).isEqualTo(2);
        assertThat(mine.order()).isEqualTo(placed.orderId());
        assertThat(withdraw(event, guest).code()).isEqualTo("WISH_GRANTED");
        assertThat(wish(event, guest, 1).code()).isEqualTo("WISH_GRANTED");
    }

    @Test
    void the_wish_of_a_customer_with_too_many_unpaid_bottles_is_not_granted() {
        var event = opened(plan().quantity(5));
        var guest = new Guest();
        var entry = enter(event, guest, 1);
        outcomes.send(completed(entry.order(), guest, Instant.now().plusSeconds(300)));
        post("/api/events/" + event + "/close", admin, null);
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        wish(event, guest, 2);
        var id = wishes(event).at("/content/0/id").asString();
        var all = "{\"lines\":[{\"productId\":\"%s\",\"quantity\":999}]}".formatted(wine);
        var unpaid = new OrderId(UUID.fromString(post("/api/orders", guest, all).text("id")));

        var refused = grant(event, id, 2);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.code()).isEqualTo("CUSTOMER_OWES_PAYMENTS");
        var allowed = async(() -> grant(event, id, 1));
        var placed = granted(guest, unpaid);
        outcomes.send(completed(placed.orderId(), guest, Instant.now().plusSeconds(600)));
        assertThat(allowed.join().number("granted")).isEqualTo(1);
    }

    @Test
    void staff_see_wishes_in_order_without_those_withdrawn_and_those_of_former_customers() {
        var event = opened(plan().quantity(5));
        var guests = Stream.generate(Guest::new).limit(4).toList();
        guests.forEach(guest -> {
            enter(event, guest, 1);
            wish(event, guest, 2);
        });

        wish(event, guests.getFirst(), 3);
        assertThat(withdraw(event, guests.get(1)).status()).isEqualTo(204);
        jdbc.sql("insert into former_customer (customer_id, left_at) values (:id, now())")
                .param("id", guests.get(2).id().value())
                .update();

        assertThat(wish(event, new Guest(), 1).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertThat(get("/api/events/" + event + "/wishes/me", guests.get(1)).number("quantity"))
                .isZero();
        assertThat(wishes(event).body().get("content").valueStream())
                .extracting(it -> it.get("customerId").asString(), it -> it.get("quantity").asInt())
                .containsExactly(
                        tuple(guests.getFirst().id().toString(), 3),
                        tuple(guests.getLast().id().toString(), 2));
    }

    @Test
    void an_event_closes_at_its_end_with_or_without_units() {
        warehouse.has(wine, 0);
        var never = created(plan().startsAt(Instant.now()).endsAt(Instant.now().plusMillis(1_500)));
        var other = new ProductId(UUID.randomUUID());
        warehouse.has(other, 10);
        var event =
                created(
                        plan().product(other)
                                .startsAt(Instant.now())
                                .endsAt(Instant.now().plusMillis(1_500)));

        await().atMost(TIMEOUT).until(() -> internalStatus(never).equals("CLOSED"));
        await().atMost(TIMEOUT).until(() -> internalStatus(event).equals("CLOSED"));
        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("EVENT_CLOSED");
        assertThat(warehouse.isReturned(event)).isTrue();
        assertThat(warehouse.isReturned(never)).isTrue();
    }

    @Test
    void a_paused_event_admits_no_customer_and_resumes_unchanged() {
        var event = opened(plan().quantity(1).waitingLine());
        var guest = new Guest();
        var waiting = new Guest();
        var entry = enter(event, guest, 1);
        enter(event, waiting, 1);

        var paused = post("/api/events/" + event + "/pause", admin, null);

        assertThat(paused.text("status")).isEqualTo("PAUSED");
        assertThat(enter(event, new Guest(), 1).code()).isEqualTo("EVENT_NOT_OPEN");
        outcomes.send(canceled(entry.order(), guest, CancelReason.STOCK_LOST));
        await().atMost(TIMEOUT).until(() -> view(event).number("remaining") == 1);
        assertThat(me(event, waiting).text("outcome")).isEqualTo("WAITING");
        var resumed = post("/api/events/" + event + "/resume", admin, null);
        assertThat(resumed.status()).isEqualTo(200);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(me(event, waiting).text("outcome")).isEqualTo("ADMITTED"));
    }

    // Receipts and the admission log.

    @Test
    void a_receipt_and_the_log_of_admissions_agree(@TempDir Path directory) {
        var event = opened(plan().quantity(5));
        var first = enter(event, new Guest(), 1).text("receipt");
        var second = enter(event, new Guest(), 1).text("receipt");
        post("/api/events/" + event + "/close", admin, null);

        var log =
                await().atMost(TIMEOUT)
                        .until(
                                () -> raw("/api/events/" + event + "/admissions"),
                                it -> it.statusCode() == 200);
        var keys = raw("/api/events/receipt-keys").body();

        assertThat(log.headers().firstValue("Content-Type").orElseThrow())
                .startsWith("application/x-ndjson");
        var verifier = new LogVerifier(directory);
        assertThat(verifier.verify(event.toString(), log.body(), second, keys))
                .isEqualTo("2 admitted; the receipt is number 2\n");
        assertThat(
                        verifier.verify(
                                event.toString(),
                                log.body().replace("\"number\":2", "\"number\":3"),
                                second,
                                keys))
                .contains("line 3 does not follow");
        assertThat(
                        verifier.verify(
                                event.toString(),
                                log.body(),
                                first.substring(0, first.lastIndexOf('.'))
                                        + second.substring(second.lastIndexOf('.')),
                                keys))
                .contains("the receipt is not signed");
        var lines = log.body().lines().toList();
        var swapped =
                LogVerifier.linked(
                        event.toString(),
                        List.of(
                                lines.get(1).replace("\"number\":2", "\"number\":1"),
                                lines.get(0).replace("\"number\":1", "\"number\":2"),
                                lines.get(2)));
        assertThat(verifier.verify(event.toString(), swapped, second, keys))
                .contains("line 2 came before the one above it");
    }

    // Invalid requests.

    @ParameterizedTest
    @ValueSource(
            strings = {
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
                "{'waitingLine':'perhaps'}",
                "{'arrivalsPerSecond':-1}",
                "{'paymentWindow':'PT0S'}",
                "{'paymentWindow':'P31D'}",
                "{'paymentWindow':'a day'}"
            })
    void invalid_events_are_refused(String wrong) {
        var body = JSON.createObjectNode();
        if (!wrong.equals("{}")) {
            body.setAll((ObjectNode) JSON.readTree(plan().json()));
            JSON.readTree(wrong.replace('\'', '"'))
                    .properties()
                    .forEach(field -> body.set(field.getKey(), field.getValue()));
        }

        var answer = post("/api/events", admin, body.toString());

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.code()).isEqualTo("INVALID_REQUEST");
        assertThat(answer.at("/errors/0/field").asString()).isNotEmpty();
    }

    @Test
    void two_events_of_one_product_have_separate_units() {
        var one = opened(plan().quantity(1));
        var other = opened(plan().quantity(2));
        var guest = new Guest();

        assertThat(enter(one, guest, 1).status()).isEqualTo(201);
        assertThat(enter(one, new Guest(), 1).code()).isEqualTo("SOLD_OUT");
        assertThat(enter(other, guest, 1).status()).isEqualTo(201);
        assertThat(view(other).number("remaining")).isEqualTo(1);
    }

    @Test
    void an_idempotency_key_creates_one_event() {
        var body = plan().json();

        var first = post("/api/events", admin, body, Map.of("Idempotency-Key", "noon"));
        var again = post("/api/events", admin, body, Map.of("Idempotency-Key", "noon"));

        assertThat(first.status()).isEqualTo(201);
        assertThat(first.header("Location")).isEqualTo("/api/events/" + first.text("id"));
        assertThat(again.bodyWithout("now")).isEqualTo(first.bodyWithout("now"));
        assertThat(get("/api/events/" + first.text("id"), null).bodyWithout("now"))
                .isEqualTo(first.bodyWithout("now"));
        assertThat(get("/api/events?size=1", null).at("/content/0/id").asString())
                .isEqualTo(first.text("id"));
        assertThat(get("/api/events?size=1&after=" + first.text("id"), null).body().toString())
                .doesNotContain(first.text("id"));
    }

    @Test
    void invalid_entries_are_refused() {
        var event = opened(plan().quantity(10).perCustomer(2));
        var guest = new Guest();
        var entries = "/api/events/" + event + "/entries";

        for (var quantity : List.of("0", "-1", "3", "1.5", "\"two\"", "10000000000")) {
            var answer = post(entries, guest, "{\"quantity\":" + quantity + "}");
            assertThat(answer.code()).as(quantity).isEqualTo("INVALID_REQUEST");
            assertThat(answer.at("/errors/0/field").asString()).isEqualTo("quantity");
        }
        assertThat(post(entries, guest, "{").code()).isEqualTo("INVALID_REQUEST");
        assertThat(post(entries, null, null).status()).isEqualTo(401);
        assertThat(me(event, guest).code()).isEqualTo("ENTRY_NOT_FOUND");
        assertThat(post(entries, guest, "{}").status()).isEqualTo(201);
    }

    @Test
    void entering_an_unknown_event_answers_404() {
        var nowhere = new EventId(UUID.randomUUID());

        assertThat(enter(nowhere, new Guest(), 1).code()).isEqualTo("EVENT_NOT_FOUND");
        assertThat(me(nowhere, new Guest()).code()).isEqualTo("EVENT_NOT_FOUND");
        for (var path : List.of("", "/statistics", "/audit", "/admissions")) {
            assertThat(get("/api/events/" + nowhere + path, admin).code())
                    .as(path)
                    .isEqualTo("EVENT_NOT_FOUND");
        }
        for (var what : List.of("open", "close", "pause", "resume")) {
            assertThat(post("/api/events/" + nowhere + "/" + what, admin, null).code())
                    .as(what)
                    .isEqualTo("EVENT_NOT_FOUND");
        }
    }

    @Test
    void only_operators_control_events() {
        var event = created(plan());
        var guest = new Guest();

        assertThat(post("/api/events", guest, plan().json()).status()).isEqualTo(403);
        assertThat(post("/api/events", null, plan().json()).status()).isEqualTo(401);
        for (var what : List.of("open", "close", "pause", "resume")) {
            assertThat(post("/api/events/" + event + "/" + what, guest, null).status())
                    .isEqualTo(403);
        }
        assertThat(get("/api/events/" + event + "/audit", guest).status()).isEqualTo(403);
        assertThat(get("/api/events/" + event + "/statistics", null).number("requests")).isZero();
    }

    @Test
    void operators_see_who_holds_what_and_what_all_others_were_told() {
        var event = opened(plan().quantity(1));
        var holder = new Guest();
        var late = new Guest();
        var path = "/api/events/" + event;
        var admitted = enter(event, holder, 1);
        enter(event, late, 1);
        enter(event, late, 1);
        enter(event, new Guest(), 1);
        await().atMost(TIMEOUT)
                .until(() -> get(path + "/entries", admin).at("/content").size() == 3);

        var refused = get(path + "/entries?outcome=SOLD_OUT&size=1", admin);
        var first = refused.at("/content/0/id").asString();
        var next = get(path + "/entries?outcome=SOLD_OUT&after=" + first, admin);
        var holders = get(path + "/holders", admin);

        assertThat(refused.at("/page/totalElements").asInt()).isEqualTo(2);
        assertThat(next.at("/content").size()).isEqualTo(1);
        assertThat(next.at("/content/0/customerId").asString()).isEqualTo(late.id().toString());
        assertThat(holders.at("/content").size()).isEqualTo(1);
        assertThat(holders.at("/content/0/orderId").asString()).isEqualTo(admitted.text("orderId"));
        assertThat(holders.at("/content/0/number").asInt()).isEqualTo(1);
        var behind = get(path + "/holders?after=" + admitted.text("orderId"), admin);
        assertThat(behind.at("/content").size()).isZero();
        assertThat(get(path + "/entries?outcome=LOST", admin).code()).isEqualTo("INVALID_REQUEST");
        assertThat(get("/api/events/" + UUID.randomUUID() + "/holders", admin).code())
                .isEqualTo("EVENT_NOT_FOUND");
        assertThat(get(path + "/entries", late).status()).isEqualTo(403);
        jdbc.sql(
                        """
                        update sale_event
                        set opens_at = opens_at - interval '40 days',
                            starts_at = starts_at - interval '40 days',
                            ends_at = starts_at - interval '39 days'
                        where id = :id
                        """)
                .param("id", event.value())
                .update();
        history.deleteOld();
        assertThat(get(path + "/entries", admin).at("/page/totalElements").asInt()).isZero();
    }

    // Several instances.

    @Test
    void two_instances_admit_from_one_pool() {
        try (var another = instance()) {
            int theirs =
                    another.getEnvironment()
                            .getRequiredProperty("local.server.port", Integer.class);
            var event = created(plan().quantity(100).startsAt(Instant.now().plusSeconds(600)));
            assertThat(send(theirs, "/api/events/" + event, null).text("status"))
                    .isEqualTo("SCHEDULED");

            assertThat(post("/api/events/" + event + "/open", admin, null).status()).isEqualTo(200);
            var crowd = Stream.generate(Guest::new).limit(200).toList();
            var answers =
                    IntStream.range(0, 200)
                            .mapToObj(i ->
                                    async(() ->
                                            enterAt(
                                                    i % 2 == 0 ? port : theirs,
                                                    event,
                                                    crowd.get(i))))
                            .toList()
                            .stream()
                            .map(CompletableFuture::join)
                            .toList();

            assertThat(
                            answers.stream()
                                    .filter(answer -> answer.status() == 201)
                                    .map(answer -> answer.number("number")))
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(1, 100).boxed().toList());
            assertThat(answers.stream().filter(answer -> answer.status() != 201))
                    .extracting(Answer::code)
                    .containsOnly("SOLD_OUT");
        }
    }

    @Test
    @Tag("timing")
    void without_redis_entries_get_503_at_once() {
        var event = opened(plan().quantity(5));
        try (var without = instance("--spring.data.redis.port=1")) {
            int theirs =
                    without.getEnvironment()
                            .getRequiredProperty("local.server.port", Integer.class);
            var before = Instant.now();

            var answer = enterAt(theirs, event, new Guest());

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.code()).isEqualTo("SERVICE_UNAVAILABLE");
            assertThat(answer.header("Retry-After")).isNotEmpty();
            assertThat(Duration.between(before, Instant.now())).isLessThan(Duration.ofSeconds(2));
            assertThat(send(theirs, "/api/events/" + event, null).number("remaining")).isEqualTo(5);
        }
    }

    // Helpers.

    private static EventPlanJson plan() {
        return new EventPlanJson();
    }

    private EventId created(EventPlanJson plan) {
        var answer = post("/api/events", admin, plan.or(wine).json());
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(201);
        assertThat(answer.text("status")).isEqualTo("SCHEDULED");
        var event = new EventId(UUID.fromString(answer.text("id")));
        planned.add(event);
        return event;
    }

    private EventId opened(EventPlanJson plan) {
        var event = created(plan);
        var answer = post("/api/events/" + event + "/open", admin, null);
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(200);
        return event;
    }

    private List<Answer> rush(List<Guest> crowd, EventId event, int each) {
        // Concurrent requests that a machine with few cores can handle.
        var places = new Semaphore(400);
        List<Guest> arrivals = new ArrayList<>();
        for (int i = 0; i < each; i++) {
            arrivals.addAll(crowd);
        }
        Collections.shuffle(arrivals);
        return arrivals.stream()
                .map(guest ->
                        async(() -> {
                            places.acquireUninterruptibly();
                            try {
                                return enterUntilAnswered(event, guest);
                            } finally {
                                places.release();
                            }
                        }))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private <T> CompletableFuture<T> async(Supplier<T> what) {
        return CompletableFuture.supplyAsync(what, threads);
    }

    private Answer enter(EventId event, Guest guest, int quantity) {
        return enter(event, guest, quantity, null, null);
    }

    /// Repeats the request after a 503: on a busy machine an admission may take a while to be
    /// written, and until then the same customer's next request has no answer.
    private Answer enterUntilAnswered(EventId event, Guest guest) {
        return await().atMost(TIMEOUT)
                .until(() -> enter(event, guest, 1), answer -> answer.status() != 503);
    }

    private Answer enterAt(int at, EventId event, Guest guest) {
        return send(at, "/api/events/" + event + "/entries", guest, "POST", "{}", Map.of());
    }

    private Answer enter(
            EventId event,
            Guest guest,
            int quantity,
            @Nullable String key,
            @Nullable String ticket) {
        Map<String, String> headers = new HashMap<>();
        if (key != null) {
            headers.put("Idempotency-Key", key);
        }
        if (ticket != null) {
            headers.put("Queue-Ticket", ticket);
        }
        return post(
                "/api/events/" + event + "/entries",
                guest,
                "{\"quantity\":" + quantity + "}",
                headers);
    }

    /// An open page that the server knows: a session is registered before its customer's orders are
    /// read.
    private OpenPage page(Guest guest) {
        var reads = liveReads.count();
        var page = OpenPage.at(port, guest.token());
        await().atMost(TIMEOUT).until(() -> liveReads.count() > reads);
        return page;
    }

    private Answer leave(EventId event, Guest guest) {
        var path = "/api/events/" + event + "/entries/me";
        return send(port, path, guest, "DELETE", null, Map.of());
    }

    private Answer change(EventId event, String body) {
        return send(port, "/api/events/" + event, admin, "PATCH", body, Map.of());
    }

    private Answer me(EventId event, Guest guest) {
        return get("/api/events/" + event + "/entries/me", guest);
    }

    private Answer wish(EventId event, Guest guest, int quantity) {
        var path = "/api/events/" + event + "/wishes/me";
        return send(port, path, guest, "PUT", "{\"quantity\":" + quantity + "}", Map.of());
    }

    private Answer withdraw(EventId event, Guest guest) {
        var path = "/api/events/" + event + "/wishes/me";
        return send(port, path, guest, "DELETE", null, Map.of());
    }

    private Answer wishes(EventId event) {
        return get("/api/events/" + event + "/wishes", admin);
    }

    private Answer grant(EventId event, String wish, int quantity) {
        var path = "/api/events/" + event + "/wishes/" + wish + "/grant";
        return post(path, admin, "{\"quantity\":" + quantity + "}");
    }

    private OrderPlaced wished(Guest guest) {
        return (OrderPlaced)
                orders.await(it ->
                        it instanceof OrderPlaced placed
                                && placed.customerId().equals(guest.id())
                                && placed.lines().getFirst().unitPrice() != null);
    }

    /// The order that grants the customer's wish, after one that was refused.
    private OrderPlaced granted(Guest guest, @Nullable OrderId refused) {
        return (OrderPlaced)
                orders.await(it ->
                        it instanceof OrderPlaced placed
                                && placed.customerId().equals(guest.id())
                                && placed.eventId() == null
                                && !placed.orderId().equals(refused));
    }

    private Answer view(EventId event) {
        return get("/api/events/" + event, null);
    }

    private long statistic(EventId event, String name) {
        return get("/api/events/" + event + "/statistics", null).number(name);
    }

    private void assertUnits(
            EventId event, long quantity, long free, long held, long sold, long withdrawn) {
        var audit =
                await().atMost(TIMEOUT)
                        .until(
                                () -> get("/api/events/" + event + "/audit", admin),
                                it ->
                                        it.at("/redis/free").equals(it.at("/database/free"))
                                                && it.at("/redis/withdrawn")
                                                        .equals(it.at("/database/withdrawn")));
        assertThat(audit.number("drift")).isZero();
        assertThat(audit.number("quantity")).isEqualTo(quantity);
        assertThat(audit.number("free")).isEqualTo(free);
        assertThat(audit.number("held")).isEqualTo(held);
        assertThat(audit.number("sold")).isEqualTo(sold);
        assertThat(audit.number("withdrawn")).isEqualTo(withdrawn);
        var broken =
                get("/audit/checks", admin)
                        .body()
                        .valueStream()
                        .filter(check -> !check.get("holds").asBoolean())
                        .toList();
        assertThat(broken).isEmpty();
    }

    private void pay(OrderId order, Guest guest) {
        var paid = startPaying(order, guest);
        outcomes.send(new OrderStockCommitted(order, 5, guest.id()));
        paid.join();
        await().atMost(TIMEOUT).until(() -> status(order, guest).equals("PREPARING"));
    }

    /// The order is PAYING until its stock is committed.
    private CompletableFuture<Answer> startPaying(OrderId order, Guest guest) {
        outcomes.send(completed(order, guest, Instant.now().plusSeconds(300)));
        await().atMost(TIMEOUT).until(() -> status(order, guest).equals("NOTPAYED"));
        var paid =
                async(() ->
                        post(
                                "/api/orders/" + order + "/payment",
                                guest,
                                "{\"method\":\"CARD\",\"token\":\"tok_ok\"}"));
        await().atMost(TIMEOUT).until(() -> status(order, guest).equals("PAYING"));
        return paid;
    }

    private String status(OrderId order, Guest guest) {
        return get("/api/orders/" + order, guest).text("status");
    }

    /// The messages without duplicates: the event may have been published more than once.
    private List<OrderPlaced> placedOf(EventId event) {
        return orders.messages().stream()
                .filter(it -> isOf(it, event))
                .map(OrderPlaced.class::cast)
                .distinct()
                .toList();
    }

    private static boolean isOf(OrderEvent it, EventId event) {
        return it instanceof OrderPlaced placed && event.equals(placed.eventId());
    }

    private String internalStatus(EventId event) {
        return jdbc.sql("select status from sale_event where id = :id")
                .param("id", event.value())
                .query(String.class)
                .single();
    }

    private boolean hasPool(EventId event) {
        return jdbc.sql("select exists (select from pool where pool_id = :id)")
                .param("id", event.value())
                .query(Boolean.class)
                .single();
    }

    /// By the clock of Redis.
    private Instant firstArrival(EventId event) {
        return jdbc.sql("select min(arrived_at) from place where pool_id = :id")
                .param("id", event.value())
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    private OrderCompleted completed(OrderId order, Guest guest, Instant dueAt) {
        return completed(order, guest.id(), dueAt);
    }

    private OrderCompleted completed(OrderId order, CustomerId customer, Instant dueAt) {
        return new OrderCompleted(
                order,
                2,
                customer,
                List.of(new PricedLine(wine, "Almaviva", PRICE, 1)),
                null,
                PRICE,
                0,
                PRICE,
                false,
                dueAt.truncatedTo(ChronoUnit.MICROS));
    }

    private static OrderCanceled canceled(OrderId order, Guest guest, CancelReason reason) {
        return canceled(order, guest, 2, reason);
    }

    private static OrderCanceled canceled(
            OrderId order, Guest guest, long version, CancelReason reason) {
        return new OrderCanceled(
                order, version, guest.id(), reason, List.of(), null, null, Instant.now());
    }

    private ConfigurableApplicationContext instance(String... settings) {
        var own =
                Stream.concat(
                                Stream.of(
                                        "--server.port=0",
                                        "--spring.profiles.active=" + LocalMall.PROFILE),
                                Stream.of(settings))
                        .toList();
        var same =
                Stream.of(
                                "spring.datasource.url",
                                "spring.datasource.username",
                                "spring.datasource.password",
                                "spring.data.redis.port",
                                "winemall.kafka.servers",
                                "winemall.tokens.keys")
                        .filter(name -> own.stream().noneMatch(it -> it.startsWith("--" + name)))
                        .map(name ->
                                "--%s=%s".formatted(name, environment.getRequiredProperty(name)));
        return new SpringApplicationBuilder(OrderApplication.class)
                .run(Stream.concat(same, own.stream()).toArray(String[]::new));
    }

    private Answer get(String path, @Nullable Guest by) {
        return send(port, path, by);
    }

    private Answer send(int at, String path, @Nullable Guest by) {
        return send(at, path, by, "GET", null, Map.of());
    }

    private Answer post(String path, @Nullable Guest by, @Nullable String body) {
        return post(path, by, body, Map.of());
    }

    private Answer post(
            String path, @Nullable Guest by, @Nullable String body, Map<String, String> headers) {
        return send(port, path, by, "POST", body, headers);
    }

    private static Answer send(
            int at,
            String path,
            @Nullable Guest by,
            String method,
            @Nullable String body,
            Map<String, String> headers) {
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + at + path))
                        .timeout(Duration.ofSeconds(30))
                        .method(
                                method,
                                body == null
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (by != null) {
            request.header("Authorization", "Bearer " + by.token());
        }
        headers.forEach(request::header);
        var answer = exchange(request.build());
        return new Answer(by, answer, JSON.readTree(answer.body()));
    }

    private HttpResponse<String> raw(String path) {
        return exchange(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build());
    }

    private static HttpResponse<String> exchange(HttpRequest request) {
        try {
            return HTTP.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException("no answer from " + request.uri(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("no time for an answer from " + request.uri(), e);
        }
    }

    /// A customer with a token.
    private record Guest(CustomerId id, String token) {

        private Guest() {
            this(new CustomerId(UUID.randomUUID()));
        }

        private Guest(CustomerId id) {
            this(id, TestTokens.customer(id));
        }

        static Guest admin() {
            var id = new CustomerId(UUID.randomUUID());
            return new Guest(id, TestTokens.admin(id));
        }
    }

    private record Answer(@Nullable Guest guest, HttpResponse<String> response, JsonNode body) {

        int status() {
            return response.statusCode();
        }

        String text(String field) {
            return body.path(field).asString("");
        }

        long number(String field) {
            return body.path(field).asLong(-1);
        }

        JsonNode at(String pointer) {
            return body.at(pointer);
        }

        JsonNode bodyWithout(String field) {
            return ((ObjectNode) body.deepCopy()).without(field);
        }

        String code() {
            return text("code");
        }

        OrderId order() {
            return new OrderId(UUID.fromString(text("orderId")));
        }

        String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }
    }
}
