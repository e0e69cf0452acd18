package com.winemall.starter.web.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.Http;
import com.winemall.starter.Http.Response;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.LockWaits;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@ServiceTest
class IdempotencyIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    @Autowired private HousekeepingJob housekeeping;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final IdempotencyKeyRepository idempotencyKeyRepository;
    private final Http anna;
    private final Http bert;

    private final String key = UUID.randomUUID().toString();
    private final String note = "레드 " + UUID.randomUUID();

    IdempotencyIT(
            JdbcClient jdbc,
            TransactionOperations transaction,
            IdempotencyKeyRepository idempotencyKeyRepository,
            @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.idempotencyKeyRepository = idempotencyKeyRepository;
        this.anna = customer(port);
        this.bert = customer(port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/effects", "/plain-effects"})
    void a_retried_request_gets_the_stored_response(String path) {
        var first = with(anna, key).post(path, effect(1));
        var second = with(anna, key).post(path, effect(1));

        assertThat(first.status()).isEqualTo(201);
        assertThat(first.json().get("note").asString()).isEqualTo(note);
        assertThat(second.status()).isEqualTo(201);
        assertThat(second.body()).isEqualTo(first.body());
        assertThat(second.header("Location"))
                .isEqualTo("/open/effects/" + first.json().get("id").asString())
                .isEqualTo(first.header("Location"));
        assertThat(second.header("Content-Type")).isEqualTo(first.header("Content-Type"));
        assertThat(created()).isEqualTo(1);
    }

    @Test
    void the_same_key_with_another_body_is_rejected() {
        var first = with(anna, key).post("/effects", effect(1));
        var second = with(anna, key).post("/effects", effect(2));

        assertThat(first.status()).isEqualTo(201);
        assertReused(second);
        assertThat(created()).isEqualTo(1);
    }

    @Test
    void callers_may_use_the_same_key() {
        var annas = with(anna, key).post("/effects", effect(1));
        var berts = with(bert, key).post("/effects", effect(2));

        assertThat(annas.status()).isEqualTo(201);
        assertThat(berts.status()).isEqualTo(201);
        assertThat(berts.body()).isNotEqualTo(annas.body());
        assertThat(created()).isEqualTo(2);
    }

    @Test
    void white_space_and_order_of_the_body_do_not_matter() {
        var first = with(anna, key).post("/effects", effect(1));
        var reordered =
                """
                {
                    "quantity" : 1,
                    "somethingNew" : [],
                    "note" : "%s"
                }
                """
                        .formatted(note);

        var second = with(anna, key).post("/effects", reordered);

        assertThat(second.status()).isEqualTo(201);
        assertThat(second.body()).isEqualTo(first.body());
        assertThat(created()).isEqualTo(1);
    }

    @Test
    void another_path_or_method_is_another_request() {
        with(anna, key).post("/effects", effect(1));

        assertReused(with(anna, key).post("/other-effects", effect(1)));
        assertReused(
                with(anna, key)
                        .with("Content-Type", "application/json")
                        .send("PUT", "/effects", BodyPublishers.ofString(effect(1))));
        assertThat(created()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/effects", "/plain-effects"})
    void concurrent_requests_create_once(String path) {
        var requests =
                IntStream.range(0, 20)
                        .mapToObj(_ -> with(anna, key).postAsync(path, effect(1)))
                        .toList();

        var responses = requests.stream().map(CompletableFuture::join).toList();

        assertThat(responses)
                .allMatch(response -> response.status() == 201 || isInProgress(response))
                .anyMatch(response -> response.status() == 201);
        assertThat(
                        responses.stream()
                                .filter(response -> response.status() == 201)
                                .map(Response::body))
                .containsOnly(with(anna, key).post(path, effect(1)).body());
        assertThat(created()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/effects", "/plain-effects"})
    void a_retried_request_during_the_first_gets_409(String path) {
        var gate = UUID.randomUUID();
        jdbc.sql("insert into effect values (:id, 'gate')").param("id", gate).update();
        var body = after(gate);

        var first =
                transaction.execute(_ -> {
                    lock(gate);
                    var running = with(anna, key).postAsync(path, body);
                    await().atMost(TIMEOUT).until(() -> LockWaits.exist(jdbc));
                    for (int i = 0; i < 3; i++) {
                        assertThat(isInProgress(with(anna, key).post(path, body))).isTrue();
                    }
                    assertThat(with(bert, key).post(path, effect(1)).status()).isEqualTo(201);
                    assertThat(running).isNotDone();
                    return running;
                });

        assertThat(first.join().status()).isEqualTo(201);
        assertThat(with(anna, key).post(path, body).body()).isEqualTo(first.join().body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/effects", "/plain-effects"})
    void a_rejection_is_rolled_back_and_not_stored(String path) {
        var later = UUID.randomUUID();

        var rejected = with(anna, key).post(path, after(later));
        assertThat(rejected.status()).isEqualTo(404);
        assertThat(created()).isZero();

        jdbc.sql("insert into effect values (:id, 'later')").param("id", later).update();
        assertThat(with(anna, key).post(path, after(later)).status()).isEqualTo(201);
        assertThat(created()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/effects", "/plain-effects"})
    void an_invalid_request_does_not_use_its_key(String path) {
        assertThat(with(anna, key).post(path, effect(99)).status()).isEqualTo(400);
        assertThat(with(anna, key).post(path, "{").status()).isEqualTo(400);

        assertThat(with(anna, key).post(path, effect(1)).status()).isEqualTo(201);
    }

    @Test
    void a_key_has_1_to_255_characters() {
        for (var bad : List.of("", "   ", "k".repeat(256))) {
            var response = with(anna, bad).post("/effects", effect(1));

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.json().get("code").asString()).isEqualTo("INVALID_REQUEST");
            assertThat(response.json().get("errors").get(0).get("field").asString())
                    .isEqualTo("Idempotency-Key");
        }
        assertThat(created()).isZero();

        assertThat(with(anna, "k".repeat(255)).post("/effects", effect(1)).status()).isEqualTo(201);
    }

    @Test
    void without_a_key_every_request_creates() {
        var first = anna.post("/effects", effect(1));
        var second = anna.post("/effects", effect(1));

        assertThat(first.status()).isEqualTo(201);
        assertThat(second.status()).isEqualTo(201);
        assertThat(second.body()).isNotEqualTo(first.body());
        assertThat(created()).isEqualTo(2);
    }

    @Test
    void without_a_key_a_rejection_is_rolled_back() {
        var rejected = anna.post("/effects", after(UUID.randomUUID()));

        assertThat(rejected.status()).isEqualTo(404);
        assertThat(created()).as("undone").isZero();
    }

    @Test
    void responses_are_deleted_after_48_hours() {
        var recent = UUID.randomUUID().toString();
        var old = with(anna, key).post("/effects", effect(1));
        TestClock.RUNNING.advance(Duration.ofMinutes(2));
        with(anna, recent).post("/effects", effect(1));

        TestClock.RUNNING.advance(IdempotencyKeyRepository.RETENTION.minusMinutes(1));

        assertThat(with(anna, recent).post("/effects", effect(1)).status()).isEqualTo(201);
        assertThat(created()).as("the recent one was replayed").isEqualTo(2);
        assertThat(with(anna, key).post("/effects", effect(1)).body()).isNotEqualTo(old.body());
        assertThat(created()).as("the old one is new again").isEqualTo(3);
        assertThat(IdempotencyKeyRepository.RETENTION).isGreaterThanOrEqualTo(Duration.ofHours(24));
    }

    @Test
    void all_old_responses_are_deleted() {
        int many = HousekeepingJob.BATCH_MAX * 2 + 1;
        jdbc.sql(
                        """
                        insert into idempotency_key (person, key, fingerprint, status, body,
                                                     created_at)
                        select 'old', i::text, '', 201, '{}', timestamptz '2026-01-01 00:00Z'
                        from generate_series(1, :many) i
                        """)
                .param("many", many)
                .update();

        housekeeping.purge(idempotencyKeyRepository);

        assertThat(
                        jdbc.sql("select count(*) from idempotency_key where person = 'old'")
                                .query(Integer.class)
                                .single())
                .isZero();
    }

    @Test
    void any_other_write_is_replayed_only_for_the_same_caller_key_and_request() {
        with(anna, key).post("/plain-effects", effect(1));

        with(bert, key).post("/plain-effects", effect(1));
        with(anna, key + "2").post("/plain-effects", effect(1));
        with(anna, key).post("/plain-effects", effect(2));
        with(anna, key).post("/plain-effects?again", effect(1));
        with(anna, key).with("Cookie", "session=1").post("/plain-effects", effect(1));

        assertThat(created()).isEqualTo(6);
    }

    @Test
    void a_public_write_is_replayed_with_its_cookie_also_after_the_session_has_changed() {
        var first = with(anna, key).post("/open/plain-effects", effect(1));

        var second = with(bert, key).post("/open/plain-effects", effect(1));

        assertThat(second.body()).isEqualTo(first.body());
        assertThat(second.header("Set-Cookie"))
                .startsWith("session=")
                .isEqualTo(first.header("Set-Cookie"));
        assertThat(created()).isEqualTo(1);
    }

    @Test
    void a_write_that_is_safe_to_repeat_runs_again() {
        with(anna, key).post("/open/repeated-effects", effect(1));
        with(anna, key).post("/open/repeated-effects", effect(1));

        assertThat(created()).isEqualTo(2);
    }

    @Test
    void the_database_has_neither_the_key_nor_the_response_of_any_other_write() {
        var id = with(anna, key).post("/plain-effects", effect(1)).json().get("id").asString();

        assertThat(jdbc.sql("select k::text from idempotency_key k").query(String.class).list())
                .isNotEmpty()
                .noneMatch(row -> row.contains(key) || row.contains(id) || row.contains(note));
    }

    @Test
    void the_claim_of_a_stopped_instance_expires_but_a_response_stays() {
        var abandoned = new IdempotencyKey("anna", key);
        var completed = new IdempotencyKey("bert", key);
        idempotencyKeyRepository.claim(abandoned);
        idempotencyKeyRepository.claim(completed);
        idempotencyKeyRepository.complete(completed, 200, "sealed");
        assertThat(idempotencyKeyRepository.claim(abandoned)).isFalse();

        TestClock.RUNNING.advance(IdempotencyKeyRepository.LEASE.plusSeconds(1));

        assertThat(idempotencyKeyRepository.claim(abandoned)).isTrue();
        assertThat(idempotencyKeyRepository.claim(completed)).isFalse();
    }

    private String effect(int quantity) {
        return "{\"note\":\"%s\",\"quantity\":%d}".formatted(note, quantity);
    }

    private String after(UUID other) {
        return "{\"note\":\"%s\",\"quantity\":1,\"after\":\"%s\"}".formatted(note, other);
    }

    private int created() {
        return jdbc.sql("select count(*) from effect where note = :note")
                .param("note", note)
                .query(Integer.class)
                .single();
    }

    private void lock(UUID effect) {
        jdbc.sql("select 1 from effect where order_id = :id for update")
                .param("id", effect)
                .query(Integer.class)
                .single();
    }

    private static void assertReused(Response response) {
        assertThat(response.status()).isEqualTo(422);
        assertThat(response.json().get("code").asString()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
    }

    private static boolean isInProgress(Response response) {
        return response.status() == 409
                && response.json().get("code").asString().equals("REQUEST_IN_PROGRESS");
    }

    private static Http with(Http client, String key) {
        return client.with("Idempotency-Key", key);
    }

    private static Http customer(int port) {
        return Http.at(port).withToken(TestTokens.customer(new CustomerId(UUID.randomUUID())));
    }
}
