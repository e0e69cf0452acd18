package com.winemall.user.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.embedded.TcpProxy;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import com.winemall.test.kafka.BadRecords;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@UserServiceTest
class VipIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Api api;
    private final TcpProxy database;
    private final JdbcClient jdbc;
    private final MeterRegistry meters;
    private final Environment service;
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);
    private final TestTopic<OrderEvent> deadLetters =
            TestTopic.openDeadLetters(Topics.ORDER_EVENTS, "vip");
    private final UserEvents events;

    VipIT(Api api, TcpProxy database, JdbcClient jdbc, MeterRegistry meters, Environment service) {
        this.api = api;
        this.database = database;
        this.jdbc = jdbc;
        this.meters = meters;
        this.service = service;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        orders.close();
        deadLetters.close();
        events.close();
    }

    @Test
    void a_paid_order_of_a_hundred_bottles_makes_its_customer_vip_once() {
        var user = api.aUser();
        var order = paid(user, 100);
        var another = paid(user, 999);

        orders.send("the-order", order);
        awaitHandled(order);
        orders.send("the-order", order);
        orders.send(another);
        awaitHandled(order, another);

        assertThat(gradeOf(user)).isEqualTo("VIP");
        var event = vipEvents(user);
        assertThat(event).hasSize(1);
        assertThat(event.getFirst().orderId()).isEqualTo(order.orderId());
        assertThat(event.getFirst().version()).isEqualTo(versionOf(user));
    }

    @Test
    void the_audit_expects_the_email_to_a_vip_for_thirty_days_of_the_services_clock(
            @Autowired TestClock clock) {
        clock.advance(Duration.ofDays(40));
        var user = api.aUser();
        var order = paid(user, 100);
        var facts = "/audit/users?ids=" + user.id();

        orders.send(order);
        awaitHandled(order);

        assertThat(audited("/audit/changes?since=" + clock.instant())).contains(user.id());
        assertThat(audited(facts)).contains("BECAME_VIP");
        clock.advance(Duration.ofDays(30));
        assertThat(audited(facts)).contains(user.id()).doesNotContain("BECAME_VIP");
    }

    private String audited(String path) {
        return api.get(path, Api.bearer(api.administratorToken())).body();
    }

    @Test
    void the_grade_ends_when_no_large_order_is_left() {
        var user = api.aUser();
        var first = paid(user, 100);
        var second = paid(user, 120);
        Stream.of(first, second, cancelled(first), adjusted(second, 100)).forEach(orders::send);
        awaitHandled(first, second);
        assertThat(gradeOf(user)).isEqualTo("VIP");

        Stream.of(adjusted(second, 99), adjusted(second, 100), first, second).forEach(orders::send);
        awaitHandled(first, second);

        assertThat(gradeOf(user)).isEqualTo("STANDARD");
    }

    @Test
    void the_grade_ends_when_all_money_is_refunded_without_the_bottles() {
        var user = api.aUser();
        var order = paid(user, 100);
        Stream.of(order, refunded(order, false)).forEach(orders::send);
        awaitHandled(order);
        assertThat(gradeOf(user)).isEqualTo("VIP");

        orders.send(refunded(order, true));
        awaitHandled(order);

        assertThat(gradeOf(user)).isEqualTo("STANDARD");
    }

    @Test
    void the_grade_ends_when_all_money_is_charged_back() {
        var user = api.aUser();
        var order = paid(user, 100);

        orders.send(order);
        orders.send(
                new OrderEvent.PaymentChargedBack(
                        order.orderId(), 9, 1_000_000, true, Instant.now()));
        awaitHandled(order);

        assertThat(gradeOf(user)).isEqualTo("STANDARD");
    }

    @Test
    void a_cancellation_that_overtakes_the_payment_prevents_the_grade() {
        var user = api.aUser();
        var order = paid(user, 100);

        orders.send(cancelled(order));
        awaitHandled(order);
        orders.send(order);
        awaitHandled(order);

        assertThat(gradeOf(user)).isEqualTo("STANDARD");
        assertThat(vipEvents(user)).isEmpty();
    }

    private static OrderEvent cancelled(OrderPaid order) {
        return new OrderEvent.OrderCancelRequested(
                order.orderId(), 9, CancelReason.CUSTOMER_REQUEST, null, Instant.now(), null);
    }

    private static OrderEvent refunded(OrderPaid order, boolean inFull) {
        return new OrderEvent.OrderRefunded(
                order.orderId(),
                9,
                order.customerId(),
                500_000,
                Instant.now(),
                null,
                null,
                inFull,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static OrderEvent adjusted(OrderPaid order, int remaining) {
        var line = new AdjustedLine(new ProductId(new UUID(0, 1)), remaining, 0);
        return new OrderEvent.OrderAdjusted(
                order.orderId(),
                8,
                order.customerId(),
                List.of(),
                List.of(line),
                1_000,
                Instant.now(),
                null,
                false,
                null);
    }

    @Test
    void cases_count_with_their_bottles() {
        var user = api.aUser();
        var wine = new ProductId(new UUID(0, 1));
        var cases =
                new Purchase(
                        List.of(new PricedLine(wine, LocalizedText.of("Margaux"), 600_000, 18, 6)),
                        0,
                        null,
                        null,
                        null,
                        true,
                        null,
                        null,
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        var order =
                new OrderPaid(
                        new OrderId(UUID.randomUUID()),
                        7,
                        new CustomerId(UUID.fromString(user.id())),
                        18,
                        1_000_000,
                        Instant.now(),
                        cases);

        orders.send(order);
        orders.send(casesLeft(order, wine, 17));
        awaitHandled(order);
        assertThat(gradeOf(user)).isEqualTo("VIP");

        orders.send(casesLeft(order, wine, 16));
        awaitHandled(order);
        assertThat(gradeOf(user)).isEqualTo("STANDARD");
    }

    private static OrderEvent casesLeft(OrderPaid order, ProductId wine, int cases) {
        var remaining = List.of(new AdjustedLine(wine, cases, 0, 6));
        return new OrderEvent.OrderAdjusted(
                order.orderId(),
                8,
                order.customerId(),
                List.of(),
                remaining,
                1_000,
                Instant.now(),
                null,
                false,
                null);
    }

    @Test
    void orders_are_not_added_up() {
        var user = api.aUser();
        var sent = new OrderPaid[] {paid(user, 99), paid(user, 60), paid(user, 60)};

        Stream.of(sent).forEach(orders::send);
        awaitHandled(sent);

        assertThat(gradeOf(user)).isEqualTo("STANDARD");
        assertThat(vipEvents(user)).isEmpty();
    }

    @Test
    void deleted_users_are_skipped() {
        var gone = api.aUser();
        assertThat(api.deleteAccount(gone).status()).isEqualTo(204);

        var order = paid(gone, 100);
        orders.send(order);
        awaitHandled(order);

        assertThat(vipEvents(gone)).isEmpty();
        assertThat(deadLetters.messages()).isEmpty();
    }

    @Test
    void orders_during_a_database_outage_are_handled_afterwards() {
        var users = Stream.generate(api::aUser).limit(10).toList();
        var polls = meters.get("winemall.poll.records").tag("consumer", "vip").summary();
        // The first poll of a partition reads the handled offsets from the database, and would fail
        // before it is counted. These small orders reach all partitions beforehand.
        var small = Stream.generate(() -> paid(users.getFirst(), 1)).limit(64).toList();
        double records = polls.totalAmount() + small.size();
        small.forEach(orders::send);
        await().atMost(TIMEOUT).until(() -> polls.totalAmount() >= records);
        awaitHandled(small.getLast());
        long before = polls.count();

        database.stopListening();
        try {
            users.forEach(user -> orders.send(paid(user, 100)));
            await("a second try").atMost(TIMEOUT).until(() -> polls.count() >= before + 2);
        } finally {
            database.resumeListening();
        }

        // The test shares the connections that the outage has broken.
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .until(() -> countVips(users) == users.size());
        assertThat(users)
                .allSatisfy(user -> {
                    assertThat(vipEvents(user)).hasSize(1);
                    assertThat(versionOf(user)).isEqualTo(2);
                });
        assertThat(deadLetters.messages()).isEmpty();
    }

    @Test
    void a_request_for_a_user_during_a_database_outage_gets_a_retryable_error() {
        var user = api.aUser();

        database.stopListening();
        Api.Response response;
        try {
            response = api.get("/api/users/me", user.bearer());
        } finally {
            database.resumeListening();
        }

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Retry-After")).isEqualTo("2");
        await().atMost(TIMEOUT)
                .until(() -> api.get("/api/users/me", user.bearer()).status() == 200);
    }

    @Test
    void redriven_orders_make_their_customers_vip() {
        var users = Stream.generate(api::aUser).limit(3).toList();
        var sent = users.stream().map(user -> paid(user, 100)).toList();
        jdbc.sql("alter table user_account rename to user_account_of_another_version").update();
        try {
            sent.forEach(orders::send);
            deadLetters.await(3, letter -> letter instanceof OrderPaid);
        } finally {
            jdbc.sql("alter table user_account_of_another_version rename to user_account").update();
        }
        var admin = Api.bearer(api.administratorToken());
        var letters =
                await().atMost(TIMEOUT)
                        .until(() -> waitingLetters(sent, admin), found -> found.size() == 3);

        for (var letter : letters) {
            var path = "/dead-letters/" + letter.required("id").asString() + "/redrive";
            var first = api.post(path, "{}", admin);
            assertThat(first.text("status")).as(first.body()).isEqualTo("REDRIVEN");
            assertThat(api.post(path, "{}", admin).body()).isEqualTo(first.body());
        }

        assertThat(users)
                .allSatisfy(user -> {
                    assertThat(gradeOf(user)).isEqualTo("VIP");
                    assertThat(vipEvents(user)).hasSize(1);
                });
        assertThat(waitingLetters(sent, admin)).isEmpty();
    }

    @Test
    void an_invalid_record_becomes_a_dead_letter_and_the_next_one_is_handled() {
        try (var records = new BadRecords(service, api.administratorToken())) {
            records.assertDeadLettersOnEveryTopic(
                    Map.of(Topics.ORDER_EVENTS.name(), paid(api.aUser(), 1)));
        }
    }

    @Test
    void a_dead_letter_can_be_redriven_when_its_cause_is_gone() {
        var user = api.aUser();

        try (var records = new BadRecords(service, api.administratorToken())) {
            records.assertRedrivenAfterRepair(
                    Topics.ORDER_EVENTS.name(),
                    paid(user, 100),
                    () ->
                            jdbc.sql(
                                            """
                                            alter table user_account add constraint a_fault
                                            check (grade <> 'VIP' or id <> '%s') not valid
                                            """
                                                    .formatted(user.id()))
                                    .update(),
                    () -> jdbc.sql("alter table user_account drop constraint a_fault").update());
        }

        assertThat(gradeOf(user)).isEqualTo("VIP");
    }

    private List<JsonNode> waitingLetters(List<OrderPaid> sent, String... admin) {
        var keys = sent.stream().map(OrderPaid::key).toList();
        return api.get("/dead-letters?topic=order.events&status=WAITING&size=100", admin)
                .json()
                .required("content")
                .valueStream()
                .filter(letter -> keys.contains(letter.path("key").asString("")))
                .filter(letter -> letter.path("consumer").asString("").equals("vip"))
                .toList();
    }

    private static OrderPaid paid(Account user, int units) {
        return paid(new OrderId(UUID.randomUUID()), user, units);
    }

    private static OrderPaid paid(OrderId order, Account user, int units) {
        return new OrderPaid(
                order,
                7,
                new CustomerId(UUID.fromString(user.id())),
                units,
                1_000_000,
                Instant.now(),
                purchase(units, 1_000_000));
    }

    /// Waits until these orders are handled, by sending a record after them to the same partition
    /// and waiting for its effect.
    private void awaitHandled(OrderPaid... sent) {
        var marks = Stream.generate(api::aUser).limit(sent.length).toList();
        for (int i = 0; i < sent.length; i++) {
            orders.sendAfter(sent[i], paid(marks.get(i), 100));
        }
        await().atMost(TIMEOUT).until(() -> countVips(marks) == marks.size());
    }

    private long countVips(List<Account> users) {
        return jdbc.sql(
                        "select count(*) from user_account where grade = 'VIP' and id::text = any(:ids)")
                .param("ids", users.stream().map(Account::id).toArray(String[]::new))
                .query(Long.class)
                .single();
    }

    private long versionOf(Account user) {
        return jdbc.sql("select version from user_account where id::text = :id")
                .param("id", user.id())
                .query(Long.class)
                .single();
    }

    private String gradeOf(Account user) {
        return api.get("/api/users/me", user.bearer()).text("grade");
    }

    private List<CustomerBecameVip> vipEvents(Account user) {
        return events.about(user.id()).stream()
                .filter(CustomerBecameVip.class::isInstance)
                .map(CustomerBecameVip.class::cast)
                .toList();
    }

    private static Purchase purchase(int units, long total) {
        var line =
                new PricedLine(
                        new ProductId(new UUID(0, 1)),
                        LocalizedText.of("Margaux"),
                        total / units,
                        units);
        return new Purchase(
                List.of(line),
                0,
                null,
                null,
                null,
                false,
                null,
                null,
                null,
                7,
                null,
                null,
                null,
                null);
    }
}
