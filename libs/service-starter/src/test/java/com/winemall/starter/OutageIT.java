package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.embedded.TcpProxy;
import com.winemall.starter.Http.Response;
import com.winemall.test.BackendsInitializer;
import com.winemall.test.LockWaits;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Outages of the database and of user-service, simulated by proxies.
@NeedsBackends
@TestMethodOrder(OrderAnnotation.class)
class OutageIT {

    private static final TestService.TopicNames TOPICS = new TestService.TopicNames("outage.");
    private static final CustomerId ANNA = new CustomerId(UUID.randomUUID());

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static TcpProxy database;
    private static TcpProxy keys;
    private static DriverManagerDataSource directDataSource;
    private static ConfigurableApplicationContext service;
    private static Http stranger;
    private static Http customer;

    private final JdbcClient jdbc = JdbcClient.create(directDataSource);

    @BeforeAll
    static void start() {
        service =
                new SpringApplicationBuilder(TestService.class)
                        .initializers(new BackendsInitializer(), OutageIT::putGatesInBetween)
                        .run(
                                "--server.port=0",
                                "--spring.application.name=outage-service",
                                "--spring.datasource.hikari.connection-timeout=1000",
                                "--spring.datasource.hikari.validation-timeout=500",
                                "--test.topics.prefix=" + TOPICS.prefix());
        var port = ((WebServerApplicationContext) service).getWebServer().getPort();
        stranger = Http.at(port);
        customer = stranger.withToken(TestTokens.customer(ANNA));
    }

    private static void putGatesInBetween(ConfigurableApplicationContext context) {
        var environment = context.getEnvironment();
        var jdbcUrl = environment.getRequiredProperty("spring.datasource.url");
        var databaseUri = URI.create(jdbcUrl.substring("jdbc:".length()));
        var keysUri = environment.getRequiredProperty("winemall.tokens.keys", URI.class);
        directDataSource = new DriverManagerDataSource(jdbcUrl, "postgres", "postgres");
        database = TcpProxy.to(databaseUri);
        keys = TcpProxy.to(keysUri);
        keys.stopListening();
        TestPropertyValues.of(
                        "spring.datasource.url=jdbc:" + database.through(databaseUri),
                        "winemall.tokens.keys=" + keys.through(keysUri))
                .applyTo(context);
    }

    @AfterAll
    static void end() {
        service.close();
        database.close();
        keys.close();
    }

    /// First, because fetched keys are never lost.
    @Test
    @Order(1)
    void without_keys_tokens_get_503() {
        assertUnavailable(customer.get("/admin/secrets"));
        assertThat(stranger.get("/open/effects").status()).as("what is open").isEqualTo(200);

        keys.resumeListening();
        assertThat(customer.get("/admin/secrets").status()).isEqualTo(403);

        keys.stopListening();
        assertThat(customer.get("/admin/secrets").status()).isEqualTo(403);
        var berts = stranger.withToken(TestTokens.admin(new CustomerId(UUID.randomUUID())));
        assertThat(berts.get("/admin/secrets").status()).isEqualTo(200);
        keys.resumeListening();
    }

    @Test
    @Order(2)
    void during_a_database_outage_requests_get_503_and_afterwards_they_work_again() {
        var once = customer.with("Idempotency-Key", UUID.randomUUID().toString());
        var note = UUID.randomUUID().toString();
        database.stopListening();

        assertUnavailable(once.post("/effects", effect(note)));
        assertUnavailable(stranger.get("/open/effects/" + UUID.randomUUID()));
        assertThat(stranger.get("/actuator/health/readiness").status()).isEqualTo(503);
        assertThat(stranger.get("/actuator/health/liveness").status()).isEqualTo(200);

        database.resumeListening();
        await().atMost(TIMEOUT).until(() -> once.post("/effects", effect(note)).status() == 201);
        assertThat(once.post("/effects", effect(note)).status()).isEqualTo(201);
        assertThat(created(note)).isEqualTo(1);
        assertThat(stranger.get("/actuator/health/readiness").status()).isEqualTo(200);
    }

    @Test
    @Order(3)
    void an_outage_during_a_request_rolls_it_back() {
        var locked = UUID.randomUUID();
        var note = UUID.randomUUID().toString();
        jdbc.sql("insert into effect values (:id, 'locked')").param("id", locked).update();
        var body = "{\"note\":\"%s\",\"quantity\":1,\"after\":\"%s\"}".formatted(note, locked);

        var response =
                new TransactionTemplate(new JdbcTransactionManager(directDataSource))
                        .execute(_ -> {
                            jdbc.sql("select 1 from effect where order_id = :id for update")
                                    .param("id", locked)
                                    .query(Integer.class)
                                    .single();
                            var running = customer.postAsync("/effects", body);
                            await().atMost(TIMEOUT).until(() -> LockWaits.exist(jdbc));
                            database.stopListening();
                            return running.join();
                        });
        database.resumeListening();

        assertUnavailable(response);
        await().atMost(TIMEOUT)
                .until(() -> customer.post("/effects", effect("after " + note)).status() == 201);
        assertThat(created(note)).isZero();
    }

    @Test
    @Order(4)
    void a_command_during_a_database_outage_is_handled_afterwards() {
        try (var commands = TestTopic.open(TOPICS.commands());
                var replies = TestTopic.open(TOPICS.replies());
                var deadLetters = TestTopic.openDeadLetters(TOPICS.commands(), "notes")) {
            var order = new OrderId(UUID.randomUUID());
            var command =
                    new RedeemCoupon(
                            new CommandId("c"),
                            order,
                            ANNA,
                            null,
                            new PromoCode("CODE"),
                            1000,
                            List.of());
            // The first poll of a partition reads from the database which offsets were handled
            // before. It would wait there for the end of the outage, and would not be counted.
            commands.send(command);
            replies.await(reply -> reply.orderId().equals(order));
            jdbc.sql("delete from effect where order_id = :id").param("id", order.value()).update();
            var polls = service.getBean(MeterRegistry.class).get("winemall.poll.records").summary();
            long before = polls.count();
            database.stopListening();

            commands.send(command);
            await("a second try").atMost(TIMEOUT).until(() -> polls.count() >= before + 2);
            assertThat(replies.messages()).hasSize(1);
            database.resumeListening();

            replies.await(2, reply -> reply.orderId().equals(order));
            assertThat(deadLetters.recordsToEnd()).isEmpty();
            assertThat(
                            jdbc.sql("select count(*) from effect where order_id = :id")
                                    .param("id", order.value())
                                    .query(Integer.class)
                                    .single())
                    .isEqualTo(1);
        }
    }

    private static void assertUnavailable(Response response) {
        assertThat(response.status()).as(response.body()).isEqualTo(503);
        assertThat(response.header("Content-Type")).startsWith("application/problem+json");
        assertThat(response.header("Retry-After")).matches("[1-9]\\d*");
        assertThat(response.json().propertyNames())
                .contains("type", "title", "status", "detail", "instance", "code");
        assertThat(response.json().get("code").asString()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(response.body()).doesNotContain("postgres", "Exception", "127.0.0.1");
    }

    private static String effect(String note) {
        return "{\"note\":\"%s\",\"quantity\":1}".formatted(note);
    }

    private int created(String note) {
        return jdbc.sql("select count(*) from effect where note = :note")
                .param("note", note)
                .query(Integer.class)
                .single();
    }
}
