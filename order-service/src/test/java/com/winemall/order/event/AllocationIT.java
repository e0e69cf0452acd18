package com.winemall.order.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.order.QueueEvent.AllocationEnding;
import com.winemall.contracts.order.QueueEvent.AllocationOffered;
import com.winemall.contracts.order.QueueEvent.AllocationWithdrawn;
import com.winemall.contracts.order.QueueEvent.WishNotGranted;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shopper.Answer;
import com.winemall.order.member.Members.Member;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Allocations over HTTP. The test plays the saga, the [Warehouse] product-service.
@OrderServiceTest
class AllocationIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long PRICE = 29_000;

    private final RestClient http;
    private final KnownMembers members;
    private final JdbcClient jdbc;
    private final Warehouse warehouse = new Warehouse();
    private final TestTopic<QueueEvent> notices = TestTopic.open(Topics.ORDER_QUEUES);
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);
    private final TestTopic<OrderOutcome> outcomes = TestTopic.open(Topics.ORDER_OUTCOMES);
    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final Member kim;
    private final Member lee;
    private final Member park;

    private String id = "";

    AllocationIT(@LocalServerPort int port, KnownMembers members, JdbcClient jdbc) {
        this.members = members;
        this.jdbc = jdbc;
        http =
                RestClient.builder()
                        .baseUrl("http://127.0.0.1:" + port)
                        .defaultStatusHandler(_ -> true, (_, _) -> {})
                        .build();
        warehouse.has(wine, 100);
        kim = members.add("Kim", true);
        lee = members.add("Lee", true);
        park = members.add("Park", true);
    }

    @AfterEach
    void the_audit_holds() {
        try (warehouse;
                notices;
                orders;
                outcomes) {
            assertThat(brokenRules()).isEmpty();
        }
    }

    @Test
    void a_customer_is_told_and_takes_a_part_and_later_the_rest() {
        plan(5, "");
        list(kim, 3, lee, 2);

        var offer = notices.await(it -> it.customerId().equals(kim.id()));
        var first = take(kim, 2, "first");
        var repeated = take(kim, 2, "first");
        var whileUnpaid = take(kim, 1, "second");
        pay(first, kim, 2);
        var tooMany = take(kim, 2, "third");
        var rest = take(kim, 1, "fourth");

        assertThat(offer)
                .isInstanceOfSatisfying(
                        AllocationOffered.class,
                        it ->
                                assertThat(tuple(it.quantity(), it.price()))
                                        .isEqualTo(tuple(3, PRICE)));
        assertThat(first.status()).isEqualTo(201);
        assertThat(repeated).isEqualTo(first);
        assertThat(take(kim, 1, "first").text("code")).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(whileUnpaid.text("code")).isEqualTo("ALREADY_ENTERED");
        assertThat(tooMany.body().at("/errors/0/message").asString())
                .isEqualTo("must be at most 1");
        assertThat(rest.status()).isEqualTo(201);
        assertThat(take(park, 1, "stranger").text("code")).isEqualTo("INELIGIBLE");
        assertThat(placed(kim).eventId()).hasToString(id);
        assertThat(own(kim).path("taken").asInt()).isEqualTo(3);
        assertThat(own(kim).path("orders").findValuesAsString("paid"))
                .containsExactly("true", "false");
        assertThat(get("/api/allocations/me", token(park)).body()).isEmpty();
        assertThat(get(event("/entries/me"), token(kim)).text("orderId"))
                .isEqualTo(rest.text("orderId"));
        assertThat(get(event(""), admin).body().path("remaining").asInt()).isEqualTo(2);
        assertThat(get("/api/events?size=100", admin).body().findValuesAsString("id"))
                .doesNotContain(id);
    }

    @Test
    void a_stranger_is_refused_without_waiting_for_the_lock(
            @Autowired TransactionOperations transaction) {
        plan(3, "");
        list(kim, 3);

        transaction.executeWithoutResult(_ -> {
            jdbc.sql("select id from allocation where id = ? for no key update")
                    .param(eventId().value())
                    .query()
                    .singleRow();
            assertThat(take(park, 1, "first").text("code")).isEqualTo("INELIGIBLE");
            assertThat(wish(park, 1).text("code")).isEqualTo("INELIGIBLE");
        });
    }

    @Test
    void twenty_clicks_at_once_make_one_order() throws Exception {
        plan(3, "");
        list(kim, 3);
        var token = token(kim);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Integer> click =
                    () ->
                            send(HttpMethod.POST, event("/entries"), "{\"quantity\":3}", token)
                                    .status();
            var answers = threads.invokeAll(Collections.nCopies(20, click));

            assertThat(answers)
                    .extracting(Future::resultNow)
                    .containsOnly(201, 409)
                    .containsOnlyOnce(201);
        }
    }

    @Test
    void an_order_that_is_not_paid_does_not_cost_the_share() {
        plan(2, "");
        list(kim, 2);

        lapse(orderOf(take(kim, 2, "first")), kim);

        assertThat(take(kim, 2, "second").status()).isEqualTo(201);
    }

    @Test
    void a_customer_who_was_taken_off_the_list_cannot_take_again() {
        plan(5, "");
        list(kim, 3);
        var order = orderOf(take(kim, 2, "first"));

        list(lee, 1);
        lapse(order, kim);

        assertThat(take(kim, 2, "second").text("code")).isEqualTo("INELIGIBLE");
        assertThat(shares("quantity")).containsExactly("1", "0");
        assertThat(get(event(""), admin).text("remaining")).isEqualTo("5");
    }

    @Test
    void a_list_with_a_wrong_row_or_too_many_bottles_changes_nothing() {
        plan(5, "");
        list(kim, 3);
        take(kim, 2, "first");
        var unconfirmed = members.add("Choi", false);
        var file =
                "Name;Email;Bottles\nKim;%s;2\nX;nobody@example.com;1\nChoi;%s;1\nKim;%s;1\nLee;%s;many\n"
                        .formatted(
                                kim.email(),
                                unconfirmed.email(),
                                kim.email().toUpperCase(Locale.ROOT),
                                lee.email());

        var wrong = csv(HttpMethod.PUT, "", file);
        var preview = csv(HttpMethod.POST, "/preview", file);
        var tooMany = list(kim, 3, lee, 3);
        var lessThanTaken = list(lee, 1, kim, 1);

        assertThat(wrong.status()).isEqualTo(400);
        assertThat(wrong.body().findValuesAsString("row")).containsExactly("3", "4", "5", "6");
        assertThat(preview.body().findValuesAsString("fault"))
                .containsExactly("NO_MEMBER", "NOT_CONFIRMED", "REPEATED", "NO_QUANTITY");
        assertThat(tooMany.text("code")).isEqualTo("OVER_ALLOCATED");
        assertThat(lessThanTaken.body().at("/errors/0/row").asInt()).isEqualTo(2);
        assertThat(send(HttpMethod.PUT, event("/allocations"), "[null,{}]", admin).status())
                .isEqualTo(400);
        assertThat(send(HttpMethod.PUT, event("/allocations"), "[]", token(kim)).status())
                .isEqualTo(403);
        assertThat(shares("quantity")).containsExactly("3");
    }

    @Test
    void only_customers_whose_row_changes_are_told_again() {
        plan(6, "");
        csv(
                HttpMethod.PUT,
                "",
                "%s\t1\n%s\t2\n%s\t3".formatted(kim.email(), lee.email(), park.email()));

        list(kim, 1, lee, 4);

        assertThat(notices.await(5, it -> it.eventId().toString().equals(id)))
                .extracting(
                        QueueEvent::customerId,
                        it ->
                                it instanceof AllocationOffered offer
                                        ? offer.quantity()
                                        : it.getClass())
                .containsExactlyInAnyOrder(
                        tuple(kim.id(), 1),
                        tuple(lee.id(), 2),
                        tuple(park.id(), 3),
                        tuple(lee.id(), 4),
                        tuple(park.id(), AllocationWithdrawn.class));
        assertThat(log())
                .containsExactly(
                        "ALLOTTED", "OPENED", "LISTED", "LISTED", "LISTED", "UNLISTED", "LISTED");
    }

    @Test
    void no_offer_is_sent_before_the_start_or_without_the_bottles() {
        var start = Instant.now().plus(Duration.ofHours(1));
        var planned = plan(101, start, start.plusSeconds(60), "");
        list(kim, 3);

        var withoutBottles = post("/open");
        await().atMost(TIMEOUT).until(() -> change("{\"quantity\":100}").status() == 200);

        assertThat(planned.text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(withoutBottles.text("code")).isEqualTo("NOT_ENOUGH_STOCK");
        awaitStatus("OPEN");
        assertThat(log()).containsExactly("LISTED", "ALLOTTED", "OPENED");

        plan(3, start, start.plusSeconds(60), "");
        list(lee, 3);
        assertThat(take(lee, 1, "early").text("code")).isEqualTo("EVENT_NOT_OPEN");
        assertThat(get("/api/allocations/me", token(lee)).body()).isEmpty();
        assertThat(post("/open").text("status")).isEqualTo("OPEN");
        notices.await(it -> it.customerId().equals(lee.id()));
    }

    @Test
    void an_open_allocation_gets_more_bottles_and_more_time_but_not_less() {
        plan(5, "");

        assertThat(change("{\"quantity\":101}").text("code")).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(change("{\"quantity\":8}").text("quantity")).isEqualTo("8");
        assertThat(change("{\"quantity\":7}").text("code")).isEqualTo("WRONG_STATUS");
        assertThat(change("{\"price\":1}").text("code")).isEqualTo("WRONG_STATUS");
        assertThat(change("{\"waitingLine\":true}").status()).isEqualTo(400);
        assertThat(change("{\"endsAt\":\"%s\"}".formatted(Instant.now().plusSeconds(60))).status())
                .isEqualTo(409);
        assertThat(
                        change(
                                        "{\"endsAt\":\"%s\"}"
                                                .formatted(Instant.now().plus(Duration.ofDays(9))))
                                .status())
                .isEqualTo(200);
        assertThat(list(kim, 8).status()).isEqualTo(200);
    }

    @Test
    void the_undecided_are_reminded_and_the_end_comes_by_itself() {
        var now = Instant.now();
        plan(3, now, now.plusSeconds(8), "");
        list(kim, 1, lee, 1, park, 1);
        var order = orderOf(take(kim, 1, "first"));
        assertThat(send(HttpMethod.DELETE, event("/entries/me"), null, token(lee)).status())
                .isEqualTo(204);

        awaitStatus("GRANTING");
        var late = take(park, 1, "late");
        assertThat(warehouse.isReturned(eventId())).as("while an order is not paid").isFalse();
        lapse(order, kim);

        assertThat(late.text("code")).isEqualTo("EVENT_CLOSED");
        assertThat(notices.messages())
                .filteredOn(AllocationEnding.class::isInstance)
                .extracting(QueueEvent::customerId)
                .containsExactly(park.id());
        awaitStatus("CLOSED");
        assertThat(warehouse.isReturned(eventId())).isTrue();
    }

    @Test
    void what_is_not_taken_goes_to_the_wishes_in_the_order_of_the_list() {
        var last = members.add("Choi", true);
        plan(1, ",\"paymentWindow\":\"PT48H\"");
        list(kim, 1, lee, 0, park, 0, last, 0);
        Stream.of(last, park, lee).forEach(it -> assertThat(wish(it, 2).status()).isEqualTo(200));

        post("/close");
        var first = placed(lee);
        var withdrawn = send(HttpMethod.DELETE, event("/wishes/me"), null, token(lee));
        lapse(first.orderId(), lee);
        pay(placed(park).orderId(), park, 1);

        assertThat(first.paymentWindow()).isEqualTo(Duration.ofDays(2));
        assertThat(withdrawn.text("code")).isEqualTo("WISH_GRANTED");
        assertThat(get(event("/wishes/me"), token(park)).text("granted")).isEqualTo("1");
        awaitStatus("CLOSED");
        assertThat(notices.await(WishNotGranted.class::isInstance).customerId())
                .isEqualTo(last.id());
        assertThat(shares("granted")).containsExactly("0", "0", "1", "0");
    }

    @Test
    void staff_give_the_rest_by_hand_and_then_put_it_on_sale() {
        plan(4, ",\"leftover\":{\"to\":\"STAFF\"}");
        list(kim, 3);
        assertThat(give(lee, 2).text("code"))
                .as("the share is not free yet")
                .isEqualTo("OVER_ALLOCATED");
        post("/close");
        awaitStatus("KEPT");

        pay(orderOf(give(lee, 2)), lee, 2);
        awaitStatus("KEPT");
        var file =
                http.get()
                        .uri(event("/allocations"))
                        .header("Accept", "text/csv")
                        .headers(it -> it.setBearerAuth(admin))
                        .retrieve()
                        .body(String.class);
        assertThat(warehouse.isReturned(eventId())).isFalse();
        send(HttpMethod.PUT, "/api/allocations/" + id + "/leftover", "{\"to\":\"SALE\"}", admin);

        assertThat(file).contains("\"%s\",\"Lee\",0,0,\"false\",0,0,2,2".formatted(lee.email()));
        awaitStatus("CLOSED");
        assertThat(give(lee, 1).text("code")).isEqualTo("WRONG_STATUS");
    }

    @Test
    void the_rest_goes_to_the_release_that_the_merchant_chose() {
        var start = Instant.now().plus(Duration.ofDays(9));
        var release =
                send(
                                HttpMethod.POST,
                                "/api/events",
                                body(10, start, start.plusSeconds(60), ""),
                                admin)
                        .text("id");
        var unknown =
                plan(
                        4,
                        ",\"leftover\":{\"to\":\"RELEASE\",\"releaseId\":\"%s\"}"
                                .formatted(UUID.randomUUID()));
        plan(4, ",\"leftover\":{\"to\":\"RELEASE\",\"releaseId\":\"%s\"}".formatted(release));
        warehouse.passesOn(4, 14);

        post("/close");

        assertThat(unknown.body().at("/errors/0/field").asString()).isEqualTo("leftover.releaseId");
        awaitStatus("CLOSED");
        assertThat(warehouse.heirOf(eventId())).hasToString(release);
        assertThat(get("/api/events/" + release, admin).text("quantity")).isEqualTo("14");
    }

    @Test
    void a_list_is_suggested_from_what_customers_have_paid() {
        plan(4, "");
        list(kim, 1, lee, 3);
        pay(take(kim, 1, "first"), kim, 1);
        pay(take(lee, 3, "first"), lee, 3);
        plan(100, "");

        var suggested = get(event("/allocations/suggestion?perCustomer=999"), admin);

        assertThat(suggested.text("rule")).startsWith("100 units in proportion");
        assertThat(
                        suggested
                                .body()
                                .path("rows")
                                .valueStream()
                                .filter(row ->
                                        List.of(kim.email(), lee.email())
                                                .contains(row.path("email").asString())))
                .extracting(row -> row.path("name").asString(), row -> row.path("spent").asLong())
                .containsExactly(tuple("Lee", 3 * PRICE), tuple("Kim", PRICE));
        assertThat(get(event("/allocations/suggestion?months=0"), admin).status()).isEqualTo(400);
    }

    @Test
    void the_audit_finds_a_list_that_was_changed_behind_the_rules() {
        plan(2, "");
        list(kim, 2);
        take(kim, 2, "first");
        var change = "update allocation_share set quantity = ? where customer_id = ?";

        jdbc.sql(change).params(3, kim.id().value()).update();
        var promisedTooMuch = brokenRules();
        jdbc.sql(change).params(1, kim.id().value()).update();
        var tookTooMuch = brokenRules();
        jdbc.sql(change).params(2, kim.id().value()).update();

        assertThat(promisedTooMuch).singleElement().asString().contains("promised or sold more");
        assertThat(tookTooMuch).singleElement().asString().contains("than the share");
    }

    @Test
    void an_allocation_without_orders_is_deleted_and_its_offers_are_withdrawn() {
        plan(5, "");
        list(kim, 3);

        assertThat(delete(id).status()).isEqualTo(204);

        notices.await(it -> it instanceof AllocationWithdrawn && it.customerId().equals(kim.id()));
        await().atMost(TIMEOUT).until(() -> warehouse.isReturned(eventId()));
        assertThat(get("/api/allocations/me", token(kim)).body()).isEmpty();
        assertThat(take(kim, 1, "late").text("code")).isEqualTo("EVENT_NOT_FOUND");
        assertThat(get("/api/allocations", admin).body().findValuesAsString("id"))
                .doesNotContain(id);
        assertThat(delete(id).text("code")).isEqualTo("EVENT_NOT_FOUND");
    }

    @Test
    void a_customer_who_takes_a_share_in_the_same_moment_keeps_the_allocation_or_gets_no_order() {
        for (int round = 0; round < 6; round++) {
            var customer = members.add("Choi", true);
            plan(5, "");
            list(customer, 3);
            var later = CompletableFuture.delayedExecutor(5L * round, TimeUnit.MILLISECONDS);
            var deletion = CompletableFuture.supplyAsync(() -> delete(id), later);

            var taken = take(customer, 1, "race");

            if (deletion.join().status() == 204) {
                assertThat(taken.status()).isIn(403, 404);
                assertThat(get("/api/orders", token(customer)).body().path("content")).isEmpty();
            } else {
                assertThat(deletion.join().text("code")).isEqualTo("EVENT_HAS_CUSTOMERS");
                assertThat(taken.status()).isEqualTo(201);
                assertThat(status()).isEqualTo("OPEN");
            }
        }
    }

    @Test
    void a_release_that_is_to_get_the_rest_is_deleted_only_after_the_allocation() {
        var release =
                send(HttpMethod.POST, "/api/events", new EventPlanJson().or(wine).json(), admin)
                        .text("id");
        plan(5, ",\"leftover\":{\"to\":\"RELEASE\",\"releaseId\":\"%s\"}".formatted(release));

        assertThat(delete(release).text("code")).isEqualTo("EVENT_IS_HEIR");
        assertThat(delete(id).status()).isEqualTo(204);
        assertThat(delete(release).status()).isEqualTo(204);
    }

    private Answer delete(String event) {
        return send(HttpMethod.DELETE, "/api/events/" + event, null, admin);
    }

    private List<String> brokenRules() {
        return get("/audit/checks", admin)
                .body()
                .valueStream()
                .filter(check -> !check.get("holds").asBoolean())
                .map(JsonNode::toString)
                .filter(check -> check.contains("allocation") || check.contains("admission"))
                .toList();
    }

    private Answer plan(int quantity, String more) {
        return plan(quantity, Instant.now(), Instant.now().plus(Duration.ofDays(7)), more);
    }

    private Answer plan(int quantity, Instant start, Instant end, String more) {
        var answer =
                send(
                        HttpMethod.POST,
                        "/api/events",
                        body(quantity, start, end, ",\"kind\":\"ALLOCATION\"" + more),
                        admin);
        id = answer.text("id");
        if (answer.status() == 201) {
            await().atMost(TIMEOUT).until(() -> !status().equals("ALLOTTING"));
            return get(event(""), admin);
        }
        return answer;
    }

    private String body(int quantity, Instant start, Instant end, String more) {
        return """
        {"name":"Spring","productId":"%s","quantity":%d,"price":%d,
         "startsAt":"%s","endsAt":"%s"%s}
        """
                .formatted(wine, quantity, PRICE, start, end, more);
    }

    /// @param rows a member and a quantity, in turn
    private Answer list(Object... rows) {
        var body =
                IntStream.range(0, rows.length / 2)
                        .mapToObj(i -> share((Member) rows[2 * i], rows[2 * i + 1]))
                        .collect(Collectors.joining(",", "[", "]"));
        return send(HttpMethod.PUT, event("/allocations"), body, admin);
    }

    private static String share(Member member, Object quantity) {
        return "{\"email\":\"%s\",\"quantity\":%s}".formatted(member.email(), quantity);
    }

    private Answer csv(HttpMethod method, String path, String file) {
        return answer(
                request(method, event("/allocations" + path), admin)
                        .header("Content-Type", "text/csv")
                        .body(file));
    }

    private Answer take(Member member, int quantity, String key) {
        return answer(
                request(HttpMethod.POST, event("/entries"), token(member))
                        .header("Idempotency-Key", key)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(Map.of("quantity", quantity)));
    }

    private Answer wish(Member member, int quantity) {
        return send(
                HttpMethod.PUT,
                event("/wishes/me"),
                "{\"quantity\":" + quantity + "}",
                token(member));
    }

    private Answer give(Member member, int quantity) {
        return send(HttpMethod.POST, event("/allocations/grants"), share(member, quantity), admin);
    }

    private Answer change(String body) {
        return send(HttpMethod.PATCH, event(""), body, admin);
    }

    private Answer post(String action) {
        return send(HttpMethod.POST, event(action), null, admin);
    }

    private JsonNode own(Member member) {
        return get("/api/allocations/me", token(member)).body().path(0);
    }

    private List<String> shares(String field) {
        return get(event("/allocations"), admin)
                .body()
                .valueStream()
                .map(row -> row.path(field).asString())
                .toList();
    }

    private List<String> log() {
        return get(event("/allocations/log"), admin).body().findValuesAsString("action").reversed();
    }

    private String status() {
        return get("/api/allocations/" + id, admin).text("status");
    }

    private void awaitStatus(String wanted) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(status()).isEqualTo(wanted));
    }

    private OrderPlaced placed(Member member) {
        return (OrderPlaced)
                orders.await(it ->
                        it instanceof OrderPlaced order && order.customerId().equals(member.id()));
    }

    private void pay(Answer entry, Member member, int quantity) {
        pay(orderOf(entry), member, quantity);
    }

    private void pay(OrderId order, Member member, int quantity) {
        long total = quantity * PRICE;
        var lines = List.of(new PricedLine(wine, "Almaviva", PRICE, quantity));
        var due = Instant.now().plusSeconds(300).truncatedTo(ChronoUnit.MICROS);
        outcomes.send(
                new OrderCompleted(
                        order, 2, member.id(), lines, null, total, 0, total, false, due));
        awaitOrder(order, member, "NOTPAYED");
        var card = "{\"method\":\"CARD\",\"token\":\"tok_ok\"}";
        var paid =
                CompletableFuture.runAsync(() ->
                        send(
                                HttpMethod.POST,
                                "/api/orders/" + order + "/payment",
                                card,
                                token(member)));
        orders.await(
                it -> it instanceof OrderEvent.PaymentAuthorized && it.orderId().equals(order));
        outcomes.send(new OrderStockCommitted(order, 5, member.id()));
        paid.join();
        awaitOrder(order, member, "PREPARING");
    }

    private void lapse(OrderId order, Member member) {
        outcomes.send(
                new OrderCanceled(
                        order,
                        2,
                        member.id(),
                        CancelReason.PAYMENT_TIMEOUT,
                        List.of(),
                        null,
                        null,
                        Instant.now()));
        awaitOrder(order, member, "TIMEOUT");
    }

    private void awaitOrder(OrderId order, Member member, String status) {
        var token = token(member);
        await().atMost(TIMEOUT)
                .until(() -> get("/api/orders/" + order, token).text("status").equals(status));
    }

    private static OrderId orderOf(Answer answer) {
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(201);
        return new OrderId(UUID.fromString(answer.text("orderId")));
    }

    private EventId eventId() {
        return new EventId(UUID.fromString(id));
    }

    private String event(String path) {
        return "/api/events/" + id + path;
    }

    private static String token(Member member) {
        return TestTokens.customer(member.id());
    }

    private Answer get(String path, String token) {
        return send(HttpMethod.GET, path, null, token);
    }

    private Answer send(HttpMethod method, String path, @Nullable String body, String token) {
        var request = request(method, path, token);
        return answer(
                body == null
                        ? request
                        : request.contentType(MediaType.APPLICATION_JSON).body(body));
    }

    private RestClient.RequestBodySpec request(HttpMethod method, String path, String token) {
        return http.method(method).uri(path).headers(it -> it.setBearerAuth(token));
    }

    private static Answer answer(RestClient.RequestBodySpec request) {
        var response = request.retrieve().toEntity(String.class);
        return new Answer(
                response.getStatusCode().value(),
                JsonMapper.shared().readTree(Objects.toString(response.getBody(), "{}")));
    }
}
