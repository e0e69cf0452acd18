package com.winemall.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.Http.Response;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@ServiceTest
class DeadLetterIT {

    private static final CustomerId ANNA = new CustomerId(UUID.randomUUID());
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @AutoClose private static TestTopic<CouponCommand> commands;
    @AutoClose private static TestTopic<SagaReply> replies;
    @AutoClose private static TestTopic<CouponCommand> letters;

    private final TestService.Notes notes;
    private final JdbcClient jdbc;
    private final Http stranger;
    private final Http admin;

    DeadLetterIT(TestService.Notes notes, JdbcClient jdbc, @LocalServerPort int port) {
        this.notes = notes;
        this.jdbc = jdbc;
        this.stranger = Http.at(port);
        this.admin = stranger.withToken(TestTokens.admin(ANNA));
    }

    @BeforeAll
    static void openTopics() {
        commands = TestTopic.open(Topics.COUPON_COMMANDS);
        replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
        letters = TestTopic.openDeadLetters(Topics.COUPON_COMMANDS, "notes");
    }

    @AfterEach
    void repair() {
        notes.faults.clear();
    }

    @Test
    void invalid_records_are_listed_with_all_details() {
        var key = UUID.randomUUID().toString();
        var before = TestClock.now().minusSeconds(1);

        commands.sendRaw(key, "{not json".getBytes(UTF_8), headers("1", "RedeemCoupon"));
        commands.sendRaw(key, "{}".getBytes(UTF_8), headers("2", "MakeCoffee"));
        commands.sendRaw(key, "{}".getBytes(UTF_8), Map.of());

        var found = awaitLetters(3, "q=" + key);
        assertThat(found).extracting(it -> it.get("key").asString()).containsOnly(key);
        assertThat(found)
                .extracting(it -> it.get("error").asString())
                .anyMatch(it ->
                        it.startsWith("MalformedMessageException: not a valid RedeemCoupon: "))
                .contains(
                        "MalformedMessageException: coupon.commands has no message type MakeCoffee",
                        "MalformedMessageException: missing header ce_type");
        var unknown =
                found.stream()
                        .filter(letter -> letter.path("type").asString().equals("MakeCoffee"))
                        .findAny()
                        .orElseThrow();
        assertThat(UUID.fromString(unknown.get("id").asString()).version()).isEqualTo(7);
        assertThat(unknown.get("service").asString()).isEqualTo("test-service");
        assertThat(unknown.get("topic").asString()).isEqualTo("coupon.commands");
        assertThat(unknown.get("consumer").asString()).isEqualTo("notes");
        assertThat(unknown.get("messageId").asString()).isEqualTo("2");
        assertThat(unknown.get("type").asString()).isEqualTo("MakeCoffee");
        assertThat(unknown.get("payload").asString()).isEqualTo("{}");
        assertThat(unknown.get("attempts").asInt()).isEqualTo(1);
        assertThat(unknown.get("status").asString()).isEqualTo("WAITING");
        assertThat(unknown.get("actions")).isEmpty();
        assertThat(Instant.parse(unknown.get("at").asString())).isAfter(before);
    }

    @Test
    void any_bytes_become_a_dead_letter_and_the_next_record_is_handled() {
        var good = redeem();
        var payload = new byte[] {0, 'x', (byte) 0xff};
        var mark = UUID.randomUUID().toString();

        commands.sendRaw("a\0b", payload, headers(mark + "\0", "Redeem\0Coupon"));
        commands.sendRaw(null, null, headers(mark, "RedeemCoupon"));
        commands.sendRaw(good.key(), "x".repeat(20_000).getBytes(UTF_8), headers(mark, "Long"));
        letters.sendRaw("not a letter", payload, Map.of("dlt_topic", "coupon.commands"));
        commands.send(good);

        replies.await(reply -> reply.orderId().equals(good.orderId()));
        var found = awaitLetters(2, "q=" + mark);
        assertThat(found).anyMatch(letter -> !letter.has("key") && !letter.has("payload"));
        assertThat(found).anyMatch(letter -> letter.path("payload").asString().length() == 8_000);
        awaitLetters(1, "q=a%EF%BF%BDb");
    }

    @Test
    void a_record_too_large_for_the_dead_letter_topic_is_kept_without_its_value() {
        var good = redeem();
        var nearlyTooLarge = new byte[1024 * 1024 - 400];

        commands.sendRaw(good.key(), nearlyTooLarge, headers("large", "MakeCoffee"));
        commands.send(good);

        replies.await(reply -> reply.orderId().equals(good.orderId()));
        var letter = awaitLetters(1, "q=" + good.key()).getFirst();
        assertThat(letter.path("messageId").asString()).isEqualTo("large");
        assertThat(letter.path("payload").asString()).isEmpty();
    }

    @Test
    void dead_letters_are_searched_newest_first_with_pages() {
        var key = UUID.randomUUID().toString();
        var mark = UUID.randomUUID().toString();
        IntStream.range(0, 5)
                .forEach(i ->
                        commands.sendRaw(
                                key,
                                ("{\"n\":\"" + mark + "\"}").getBytes(UTF_8),
                                headers("m" + i + mark, "T" + mark)));

        var all = awaitLetters(5, "q=" + key);
        assertThat(all)
                .extracting(it -> it.get("messageId").asString())
                .containsExactly("m4" + mark, "m3" + mark, "m2" + mark, "m1" + mark, "m0" + mark);
        var second = admin.get("/dead-letters?page=1&size=2&q=" + key).json();
        assertThat(second.get("content")).containsExactlyElementsOf(all.subList(2, 4));
        assertThat(second.get("page").get("totalElements").asInt()).isEqualTo(5);
        assertThat(second.get("page").get("totalPages").asInt()).isEqualTo(3);
        assertThat(find("q=m3" + mark)).hasSize(1);
        assertThat(find("q=" + all.getFirst().get("id").asString())).as("by ID").hasSize(1);
        assertThat(find("q=T" + mark)).as("by type").hasSize(5);
        assertThat(find("q=" + mark)).as("by payload").hasSize(5);
        assertThat(find("topic=coupon.commands&q=" + key)).hasSize(5);
        assertThat(find("topic=order.outcomes&q=" + key)).isEmpty();
        assertThat(find("status=DISCARDED&q=" + key)).isEmpty();
    }

    @Test
    void a_dead_letter_delivered_twice_is_stored_once() {
        var key = UUID.randomUUID().toString();
        commands.sendRaw(key, "{}".getBytes(UTF_8), headers("1", "MakeCoffee"));
        awaitLetters(1, "q=" + key);
        var letter =
                await()
                        .pollInSameThread()
                        .until(
                                letters::records,
                                it -> it.stream().anyMatch(r -> key.equals(r.key())))
                        .stream()
                        .filter(it -> key.equals(it.key()))
                        .findFirst()
                        .orElseThrow();

        letters.sendRaw(key, letter.value(), headersOf(letter));
        commands.sendRaw(key, "{}".getBytes(UTF_8), headers("2", "MakeCoffee"));

        awaitLetters(2, "q=" + key);
    }

    @Test
    void a_redrive_succeeds_once_the_bug_is_fixed() {
        var command = redeem();
        broken(command, "it is broken");
        commands.send("the-id", command);
        var letter = awaitLetters(1, "q=" + command.key()).getFirst();
        assertThat(letter.get("error").asString()).isEqualTo("IllegalStateException: it is broken");
        broken(command, "it is still broken");

        var failed = redrive(letter).json();

        assertThat(failed.get("status").asString()).isEqualTo("WAITING");
        assertThat(failed.get("attempts").asInt()).isEqualTo(letter.get("attempts").asInt() + 1);
        assertThat(failed.get("error").asString())
                .isEqualTo("IllegalStateException: it is still broken");
        assertThat(effectsOf(command)).isZero();

        notes.faults.clear();
        var redriven = redrive(letter);
        var again = redrive(letter);

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        assertThat(redriven.status()).isEqualTo(200);
        assertThat(redriven.json().get("status").asString()).isEqualTo("REDRIVEN");
        assertThat(again.body()).isEqualTo(redriven.body());
        assertThat(effectsOf(command)).isEqualTo(1);
        var reply = recordsOf(command).getFirst();
        assertThat(TestTopic.header(reply, "ce_id")).isEqualTo("the-id/returned");
        assertThat(commands.recordsToEnd().stream().filter(it -> command.key().equals(it.key())))
                .as("no other consumer gets it again")
                .hasSize(1);
        var actions = redriven.json().get("actions");
        assertThat(actions).hasSize(2);
        assertThat(actions).extracting(it -> it.get("kind").asString()).containsOnly("REDRIVE");
        assertThat(actions)
                .extracting(it -> it.get("by").asString())
                .containsOnly("Tester (" + ANNA + ")");
        assertThat(actions.get(0).get("error").asString())
                .isEqualTo("IllegalStateException: it is still broken");
        assertThat(actions.get(1).has("error")).isFalse();
        assertThat(Instant.parse(actions.get(1).get("at").asString()))
                .isAfterOrEqualTo(Instant.parse(actions.get(0).get("at").asString()));
        assertWrongStatus(discard(letter, "too late"));
    }

    @Test
    void concurrent_redrives_handle_the_record_once() {
        var command = redeem();
        broken(command, "it is broken");
        commands.send(command);
        var letter = awaitLetters(1, "q=" + command.key()).getFirst();
        notes.faults.clear();

        var responses =
                Stream.generate(() -> admin.postAsync(path(letter, "redrive"), ""))
                        .limit(8)
                        .toList()
                        .stream()
                        .map(CompletableFuture::join)
                        .toList();

        assertThat(responses).extracting(Response::status).containsOnly(200);
        assertThat(responses.stream().map(Response::body).distinct()).hasSize(1);
        assertThat(responses.getFirst().json().get("actions")).hasSize(1);
        replies.await(reply -> reply.orderId().equals(command.orderId()));
        var next = redeem();
        commands.send(next);
        replies.await(reply -> reply.orderId().equals(next.orderId()));
        assertThat(recordsOf(command)).hasSize(1);
    }

    @Test
    void a_discarded_dead_letter_keeps_its_reason() {
        var key = UUID.randomUUID().toString();
        commands.sendRaw(key, "{}".getBytes(UTF_8), headers("1", "MakeCoffee"));
        var letter = awaitLetters(1, "q=" + key).getFirst();

        assertThat(discard(letter, " ").status()).isEqualTo(400);
        assertThat(admin.post(path(letter, "discard"), "{}").status()).isEqualTo(400);
        assertThat(admin.post(path(letter, "discard"), "").status()).isEqualTo(400);
        var discarded = discard(letter, "a barista's");
        var again = discard(letter, "another reason");

        assertThat(discarded.status()).isEqualTo(200);
        assertThat(discarded.json().get("status").asString()).isEqualTo("DISCARDED");
        var action = discarded.json().get("actions").get(0);
        assertThat(action.get("kind").asString()).isEqualTo("DISCARD");
        assertThat(action.get("by").asString()).isEqualTo("Tester (" + ANNA + ")");
        assertThat(action.get("reason").asString()).isEqualTo("a barista's");
        assertThat(action.has("at")).isTrue();
        assertThat(again.body()).isEqualTo(discarded.body());
        assertThat(find("status=DISCARDED&q=" + key)).containsExactly(discarded.json());
        assertWrongStatus(redrive(letter));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redrive", "discard"})
    void an_unknown_dead_letter_is_404(String decision) {
        var reason = "{\"reason\":\"none\"}";

        var unknown = admin.post("/dead-letters/" + UUID.randomUUID() + "/" + decision, reason);
        var malformed = admin.post("/dead-letters/7/" + decision, reason);

        assertThat(unknown.status()).isEqualTo(404);
        assertThat(unknown.json().get("code").asString()).isEqualTo("NOT_FOUND");
        assertThat(malformed.status()).isEqualTo(400);
    }

    @Test
    void only_administrators_see_dead_letters() {
        var customer = stranger.withToken(TestTokens.customer(ANNA));
        var redrive = "/dead-letters/" + UUID.randomUUID() + "/redrive";

        assertThat(stranger.get("/dead-letters").status()).isEqualTo(401);
        assertThat(customer.get("/dead-letters").status()).isEqualTo(403);
        assertThat(customer.post(redrive, "").status()).isEqualTo(403);
        assertThat(admin.get("/dead-letters?status=LOST").status()).isEqualTo(400);
        assertThat(admin.get("/dead-letters?size=101").status()).isEqualTo(400);
    }

    @Test
    void the_number_of_waiting_dead_letters_is_reported() {
        var key = UUID.randomUUID().toString();
        commands.sendRaw(key, "{}".getBytes(UTF_8), headers("1", "MakeCoffee"));
        awaitLetters(1, "status=WAITING&q=" + key);
        long waiting =
                admin.get("/dead-letters?status=WAITING").json().at("/page/totalElements").asLong();

        awaitGauge(waiting);
        assertThat(activeAlerts()).contains("DeadLettersWaiting");

        for (var letter : find("status=WAITING&size=100")) {
            discard(letter, "the end of a test");
        }
        awaitGauge(0);
        assertThat(activeAlerts()).doesNotContain("DeadLettersWaiting");
    }

    private String activeAlerts() {
        return stranger.asService().get("/actuator/alerts").json().get("names").toString();
    }

    private void awaitGauge(long waiting) {
        TestClock.RUNNING.advance(Duration.ofSeconds(5));
        await().atMost(TIMEOUT)
                .until(
                        () -> stranger.get("/actuator/prometheus").body(),
                        meters ->
                                meters.lines()
                                        .filter(line -> line.startsWith("winemall_dead_letters{"))
                                        .anyMatch(line ->
                                                line.contains("topic=\"coupon.commands\"")
                                                        && line.endsWith(" " + waiting + ".0")));
    }

    private void broken(RedeemCoupon command, String reason) {
        notes.faults.put(
                command.orderId(),
                () -> {
                    throw new IllegalStateException(reason);
                });
    }

    private List<JsonNode> awaitLetters(int count, String query) {
        return await(count + " letters of " + query)
                .atMost(TIMEOUT)
                .until(() -> find(query), found -> found.size() == count);
    }

    private List<JsonNode> find(String query) {
        return admin.get("/dead-letters?" + query).json().get("content").valueStream().toList();
    }

    private Response redrive(JsonNode letter) {
        return admin.post(path(letter, "redrive"), "");
    }

    private Response discard(JsonNode letter, String reason) {
        return admin.post(path(letter, "discard"), "{\"reason\":\"" + reason + "\"}");
    }

    private static String path(JsonNode letter, String decision) {
        return "/dead-letters/" + letter.get("id").asString() + "/" + decision;
    }

    private static void assertWrongStatus(Response response) {
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.json().get("code").asString()).isEqualTo("WRONG_STATUS");
    }

    private List<ConsumerRecord<String, byte[]>> recordsOf(RedeemCoupon command) {
        return replies.recordsToEnd().stream()
                .filter(it -> command.key().equals(it.key()))
                .toList();
    }

    private int effectsOf(RedeemCoupon command) {
        return jdbc.sql("select count(*) from effect where order_id = :id")
                .param("id", command.orderId().value())
                .query(Integer.class)
                .single();
    }

    private static Map<String, String> headers(String id, String type) {
        return Map.of("ce_id", id, "ce_type", type, "ce_time", "2026-01-01T00:00:00Z");
    }

    private static Map<String, String> headersOf(ConsumerRecord<?, ?> record) {
        Map<String, String> headers = new HashMap<>();
        record.headers()
                .forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));
        return headers;
    }

    private static RedeemCoupon redeem() {
        var order = new OrderId(UUID.randomUUID());
        return new RedeemCoupon(
                new CommandId(order + "/redeem"),
                order,
                ANNA,
                null,
                new PromoCode("CODE"),
                1000,
                List.of());
    }
}
