package com.winemall.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.embedded.FreePorts;
import com.winemall.settings.installation.Watchdog;
import com.winemall.starter.CrashPoint.When;
import com.winemall.starter.Http.Response;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// Halts the service's process between commit, sending and offset commit, and restarts it. No
/// message may be lost, and no effect duplicated.
@NeedsBackends
class CrashIT {

    private static final TestService.TopicNames TOPICS = new TestService.TopicNames("crash.");
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// A new JVM can need more than a minute while other tests share the processors.
    private static final Duration TIME_TO_START = Duration.ofMinutes(3);

    @TempDir private static Path directory;
    private static HikariDataSource database;
    private static JdbcClient jdbc;
    private static Service service;

    private final TestTopic<CouponCommand> commands = TestTopic.open(TOPICS.commands());
    private final TestTopic<SagaReply> replies = TestTopic.open(TOPICS.replies());

    @BeforeAll
    static void prepare() {
        database = new HikariDataSource();
        database.setJdbcUrl(Backends.get().freshDatabase());
        database.setUsername("postgres");
        database.setPassword("postgres");
        database.setMaximumPoolSize(2);
        jdbc = JdbcClient.create(database);
        service = new Service(database.getJdbcUrl(), directory.resolve("marker"));
    }

    @BeforeEach
    void start() {
        service.ensureItRuns();
    }

    @AfterEach
    void close() {
        commands.close();
        replies.close();
    }

    @AfterAll
    static void end() {
        service.kill();
        database.close();
    }

    @Test
    void crash_between_commit_and_reply() {
        var command = redeem();

        service.crashes(When.BEFORE_SEND, TOPICS.replies(), command.orderId());
        commands.send(command.commandId().value(), command);
        service.awaitTheCrash();
        assertThat(effects()).contains(command.orderId().value());
        assertThat(recordsOf(command, replies)).isEmpty();
        service.restart();

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        assertExactlyOnceEffects(List.of(command));
    }

    @Test
    @Tag("nightly")
    void crash_between_reply_and_offset_commit() {
        var command = redeem();

        service.crashes(When.AFTER_CONFIRMATION, TOPICS.replies(), command.orderId());
        commands.send(command.commandId().value(), command);
        service.awaitTheCrash();
        replies.await(reply -> reply.orderId().equals(command.orderId()));
        assertThat(effects()).contains(command.orderId().value());
        service.restart();

        replies.await(2, reply -> reply.orderId().equals(command.orderId()));
        assertExactlyOnceEffects(List.of(command));
    }

    @Test
    void crash_before_an_outbox_message_is_sent() {
        var command = redeem();

        service.crashes(When.BEFORE_SEND, TOPICS.commands(), command.orderId());
        var _ = service.announce(command);
        service.awaitTheCrash();
        assertThat(outboxRows()).isEqualTo(1);
        assertThat(recordsOf(command, commands)).isEmpty();
        service.restart();

        commands.await(command::equals);
        assertExactlyOnceEffects(List.of(command));
    }

    @Test
    @Tag("nightly")
    void crash_before_a_sent_outbox_row_is_deleted() {
        var command = redeem();

        service.crashes(When.AFTER_CONFIRMATION, TOPICS.commands(), command.orderId());
        var _ = service.announce(command);
        service.awaitTheCrash();
        commands.await(command::equals);
        assertThat(outboxRows()).isEqualTo(1);
        service.restart();

        commands.await(2, command::equals);
        assertThat(Set.copyOf(contentsOf(recordsOf(command, commands)))).hasSize(1);
        assertExactlyOnceEffects(List.of(command));
    }

    @Test
    @Tag("nightly")
    void crash_between_redrive_and_reply() {
        var command = redeem();
        jdbc.sql("alter table tally rename to tally_of_another_version").update();
        commands.send(command.commandId().value(), command);
        var letter = service.awaitDeadLetter(command);
        jdbc.sql("alter table tally_of_another_version rename to tally").update();

        service.crashes(When.BEFORE_SEND, TOPICS.replies(), command.orderId());
        var _ = service.redrive(letter);
        service.awaitTheCrash();
        assertThat(effects()).contains(command.orderId().value());
        assertThat(recordsOf(command, replies)).isEmpty();
        service.restart();

        replies.await(reply -> reply.orderId().equals(command.orderId()));
        var again = service.redrive(letter).join().json();
        assertThat(again.get("status").asString()).isEqualTo("REDRIVEN");
        assertThat(again.get("actions")).hasSize(1);
        assertExactlyOnceEffects(List.of(command));
        assertThat(recordsOf(command, replies)).hasSize(1);
    }

    @Test
    void a_service_whose_consumer_has_died_exits_and_works_after_its_restart() throws Exception {
        var first = redeem();
        commands.send(first.commandId().value(), first);
        assertExactlyOnceEffects(List.of(first));

        fenceConsumer();

        assertThat(service.process.waitFor(TIMEOUT.multipliedBy(2))).isTrue();
        assertThat(service.process.exitValue()).isEqualTo(Watchdog.EXIT_CODE);
        assertThat(Path.of("target", "crash-service.log"))
                .content(UTF_8)
                .contains(
                        "crash-service is not live: consumers DOWN {stopped=[crash-service.notes]}");
        var second = redeem();
        commands.send(second.commandId().value(), second);
        service.restart();
        assertExactlyOnceEffects(List.of(second));
    }

    /// Joins the group with the static member ID of the service's consumer, which is fatal for it.
    private static void fenceConsumer() {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        Backends.get().kafkaServers(),
                        "group.id",
                        "crash-service.notes",
                        "group.instance.id",
                        "crash.notes",
                        "enable.auto.commit",
                        false);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPICS.commands().name()));
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100));
                        return consumer.groupMetadata().generationId() > 0;
                    });
        }
    }

    @Test
    @Tag("nightly")
    void kill_under_load_loses_and_duplicates_nothing() {
        var burst = Stream.generate(CrashIT::redeem).limit(2000).toList();
        var announced = Stream.generate(CrashIT::redeem).limit(200).toList();
        int before = effects().size();

        Map<RedeemCoupon, CompletableFuture<Response>> announcements = new HashMap<>();
        try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
            burst.forEach(command ->
                    senders.execute(() -> commands.send(command.commandId().value(), command)));
            announced.forEach(command -> announcements.put(command, service.announce(command)));
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> effects().size() > before + 200);
            service.kill();
        }
        assertThat(effects()).as("in the middle of it").hasSizeLessThan(before + burst.size());
        List<RedeemCoupon> promised = new ArrayList<>(burst);
        announcements.forEach((command, response) -> {
            if (isDone(response)) {
                promised.add(command);
            }
        });
        service.restart();

        assertExactlyOnceEffects(promised);
    }

    /// Each command has one effect and always the same reply, and the outbox is empty.
    private void assertExactlyOnceEffects(List<RedeemCoupon> promised) {
        await().atMost(TIMEOUT).until(() -> outboxRows() == 0);
        var keys = promised.stream().map(Message::key).toList();
        var replies =
                await().atMost(TIMEOUT)
                        .pollInSameThread()
                        .until(this::replies, all -> all.keySet().containsAll(keys));
        assertThat(replies.values())
                .extracting(sameOrder -> Set.copyOf(contentsOf(sameOrder)))
                .allSatisfy(different -> assertThat(different).hasSize(1));
        assertThat(effects())
                .containsAll(promised.stream().map(command -> command.orderId().value()).toList());
        assertThat(jdbc.sql("select noted from tally").query(Integer.class).single())
                .as("effects ever made")
                .isEqualTo(effects().size());
    }

    private Map<String, List<ConsumerRecord<String, byte[]>>> replies() {
        return replies.records().stream().collect(groupingBy(ConsumerRecord::key));
    }

    /// After a restart, the topics may also get the messages of an earlier test again.
    private static List<ConsumerRecord<String, byte[]>> recordsOf(
            RedeemCoupon command, TestTopic<?> topic) {
        return topic.recordsToEnd().stream().filter(it -> command.key().equals(it.key())).toList();
    }

    /// The records without offset and time.
    private static List<Map<String, String>> contentsOf(
            List<ConsumerRecord<String, byte[]>> records) {
        return records.stream()
                .map(record -> {
                    Map<String, String> content = new TreeMap<>();
                    record.headers()
                            .forEach(header ->
                                    content.put(header.key(), new String(header.value(), UTF_8)));
                    content.remove("ce_time");
                    content.put("key", record.key());
                    content.put("value", new String(record.value(), UTF_8));
                    return content;
                })
                .toList();
    }

    private static boolean isDone(CompletableFuture<Response> announcement) {
        return announcement
                .handle((response, _) -> response != null && response.status() == 200)
                .join();
    }

    private static Set<UUID> effects() {
        return jdbc.sql("select order_id from effect").query(UUID.class).set();
    }

    private static int outboxRows() {
        return jdbc.sql("select count(*) from outbox").query(Integer.class).single();
    }

    private static RedeemCoupon redeem() {
        var order = new OrderId(UUID.randomUUID());
        return new RedeemCoupon(
                new CommandId(order + "/redeem"),
                order,
                new CustomerId(UUID.randomUUID()),
                null,
                new PromoCode("CODE"),
                1000,
                List.of());
    }

    /// The service in a separate process.
    private static final class Service {

        private final Path marker;
        private final List<String> command;
        private final int port = FreePorts.next();
        private Process process;

        private Service(String database, Path marker) {
            this.marker = marker;
            this.command =
                    List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                            "-Xmx256m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:MetaspaceSize=384m",
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:-BytecodeVerificationRemote",
                            "--enable-native-access=ALL-UNNAMED",
                            "-D" + CrashPoint.MARKER + "=" + marker,
                            "-cp",
                            System.getProperty("java.class.path"),
                            TestService.class.getName(),
                            "--server.port=" + port,
                            "--spring.application.name=crash-service",
                            "--test.topics.prefix=" + TOPICS.prefix(),
                            "--spring.datasource.url=" + database,
                            "--spring.datasource.username=postgres",
                            "--spring.datasource.password=postgres",
                            "--winemall.kafka.servers=" + Backends.get().kafkaServers(),
                            "--winemall.tokens.keys=" + TestTokens.keysUri(),
                            "--spring.kafka.producer.properties.interceptor.classes="
                                    + CrashPoint.class.getName(),
                            "--winemall.messaging.instance-id=crash");
        }

        private void ensureItRuns() {
            if (process == null || !process.isAlive()) {
                restart();
            }
        }

        private void restart() {
            CrashPoint.disarm(marker);
            if (process != null) {
                // As if the service had been down for a while.
                jdbc.sql("update outbox set leased_until = clock_timestamp()").update();
            }
            try {
                process =
                        new ProcessBuilder(command)
                                .redirectErrorStream(true)
                                .redirectOutput(
                                        Redirect.appendTo(
                                                Path.of("target", "crash-service.log").toFile()))
                                .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            await("the service is ready")
                    .atMost(TIME_TO_START)
                    .failFast("it ended instead", () -> !process.isAlive())
                    .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                    .until(() -> Http.at(port).get("/actuator/health/readiness").status() == 200);
        }

        private void crashes(When when, Topic<?> topic, OrderId order) {
            CrashPoint.arm(marker, when, topic, order);
        }

        private void awaitTheCrash() {
            try {
                assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            assertThat(process.exitValue()).isEqualTo(CrashPoint.EXIT_CODE);
        }

        /// Like `kill -9`.
        private void kill() {
            process.destroyForcibly();
            process.onExit().join();
        }

        private String awaitDeadLetter(RedeemCoupon command) {
            return await("a dead letter")
                    .atMost(TIMEOUT)
                    .until(
                            () -> admin().get("/dead-letters?q=" + command.key()).json(),
                            page -> page.at("/page/totalElements").asInt() == 1)
                    .at("/content/0/id")
                    .asString();
        }

        private CompletableFuture<Response> redrive(String letter) {
            return admin().postAsync("/dead-letters/" + letter + "/redrive", "");
        }

        private Http admin() {
            return Http.at(port).withToken(TestTokens.admin(new CustomerId(UUID.randomUUID())));
        }

        private CompletableFuture<Response> announce(RedeemCoupon command) {
            return Http.at(port).postAsync("/open/announcements", JSON.writeValueAsString(command));
        }
    }
}
