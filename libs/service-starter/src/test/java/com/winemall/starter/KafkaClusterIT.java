package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.topic.Topics;
import com.winemall.embedded.KafkaCluster;
import com.winemall.starter.database.dataloss.HeartbeatTopicClient;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// A service in front of three brokers with TLS, logins and ACLs.
@NeedsBackends
@Tag("nightly")
@Tag("replicated")
// The first test needs a cluster without topics.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaClusterIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PASSWORD = "a \"b\" \\n 'c'; ${d:e} // é와인";
    private static final String COMMANDS = Topics.COUPON_COMMANDS.name();
    private static final String REPLIES = Topics.ORCHESTRATOR_REPLIES.name();

    private static KafkaCluster cluster;
    private static Admin admin;

    private final List<UUID> sent = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = KafkaCluster.start(directory);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.adminServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    @Order(1)
    void a_service_that_starts_before_its_user_and_its_permissions_recovers() throws Exception {
        try (var service =
                service(
                        "early-service",
                        "--winemall.kafka.servers=" + cluster.passwordServers(),
                        "--spring.kafka.security.protocol=SASL_SSL",
                        "--winemall.kafka.user=early",
                        "--winemall.kafka.password=" + PASSWORD)) {
            service.getBean(TransactionOperations.class)
                    .executeWithoutResult(_ -> service.getBean(Outbox.class).add(command()));
            awaitOutage(service, SaslAuthenticationException.class);
            soon().until(() -> isLoginRejected(service));
            assertThat(liveness(service)).isEqualTo(200);
            TestClock.RUNNING.advance(Duration.ofMinutes(3));
            assertThat(liveness(service)).isEqualTo(200);
            TestClock.RUNNING.advance(Duration.ofMinutes(3));
            assertThat(liveness(service)).isEqualTo(503);

            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialUpsertion("early", scram, PASSWORD)))
                    .all()
                    .get();
            awaitOutage(service, AuthorizationException.class);
            assertThat(admin.listTopics().names().get()).isEmpty();
            allow("early");

            soon().untilAsserted(() -> assertThat(effects(service)).contains(sent.getFirst()));
            soon().untilAsserted(() -> assertThat(records(REPLIES, 0, 1)).isPositive());
            soon().untilAsserted(() ->
                    assertThat(
                                    service.getBean(HeartbeatTopicClient.class)
                                            .dataLossesOf(List.of("early-service")))
                            .containsKey("early-service"));
            assertThat(records(COMMANDS + ".notes.dlt", 0, 1)).isZero();
            // The Kafka client remembers its rejected logins for up to a minute.
            soon().atMost(TIMEOUT.multipliedBy(2)).until(() -> liveness(service) == 200);
        }
    }

    @Test
    @Order(2)
    void added_partitions_get_records_only_once_they_have_a_consumer() throws Exception {
        try (var service = serviceWithCertificate("growing-service")) {
            soon().ignoreExceptions().until(() -> assignedPartitions() == 1);
            send(service);

            admin.createPartitions(Map.of(COMMANDS, NewPartitions.increaseTo(6))).all().get();
            sendUntil(service, () -> assignedPartitions() == 6);

            assertThat(records(COMMANDS, 1, 6)).isZero();
            sendUntil(service, () -> records(COMMANDS, 1, 6) >= 20);
            // The new partitions begin with offsets that ReplayFilter has seen in the old one.
            soon().untilAsserted(() -> assertThat(effects(service)).containsAll(sent));
        }
    }

    @Test
    @Order(3)
    @ExtendWith(OutputCaptureExtension.class)
    void a_poll_that_is_being_retried_outlasts_a_loss_of_permissions(CapturedOutput log)
            throws Exception {
        try (var service = serviceWithCertificate("refused-service")) {
            var command = command();
            var faults = service.getBean(TestService.Notes.class).faults;
            var hasFailed = new AtomicBoolean();
            faults.put(
                    new OrderId(sent.getFirst()),
                    () -> {
                        hasFailed.set(true);
                        throw new DataAccessResourceFailureException("the database is down");
                    });
            service.getBean(MessagePublisher.class).sendAndAwait(List.of(command));
            soon().untilTrue(hasFailed);

            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
            soon().until(() -> log.getAll().contains("retries of a poll interrupted"));
            faults.clear();
            allow(KafkaCluster.CERTIFICATE_USER);

            soon().untilAsserted(() -> assertThat(effects(service)).containsAll(sent));
        }
    }

    private ConfigurableApplicationContext serviceWithCertificate(String name) throws Exception {
        allow(KafkaCluster.CERTIFICATE_USER);
        return service(
                name,
                "--winemall.kafka.servers=" + cluster.certificateServers(),
                "--spring.kafka.security.protocol=SSL",
                "--spring.ssl.bundle.pem.kafka.keystore.certificate=file:" + cluster.certificate(),
                "--spring.ssl.bundle.pem.kafka.keystore.private-key=file:" + cluster.privateKey(),
                // This is the worst case, in which the producer learns of added partitions at once.
                "--spring.kafka.producer.properties.metadata.max.age.ms=100");
    }

    private ConfigurableApplicationContext service(String name, String... login) {
        var common =
                Stream.of(
                        "--server.port=0",
                        "--spring.application.name=" + name,
                        "--spring.datasource.url=" + Backends.get().freshDatabase(),
                        "--spring.datasource.username=postgres",
                        "--spring.datasource.password=postgres",
                        "--winemall.tokens.keys=" + TestTokens.keysUri(),
                        "--winemall.messaging.instance-id=" + name,
                        "--winemall.messaging.partitions=1",
                        "--winemall.messaging.replicas=3",
                        "--spring.kafka.ssl.bundle=kafka",
                        "--spring.ssl.bundle.pem.kafka.truststore.certificate=file:"
                                + cluster.certificate());
        return new SpringApplicationBuilder(TestService.class)
                .run(Stream.concat(common, Stream.of(login)).toArray(String[]::new));
    }

    private static void allow(String user) throws Exception {
        var entry =
                new AccessControlEntry(
                        "User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        var bindings =
                Stream.of(ResourceType.TOPIC, ResourceType.GROUP)
                        .map(type -> new ResourcePattern(type, "*", PatternType.LITERAL))
                        .map(resources -> new AclBinding(resources, entry))
                        .toList();
        admin.createAcls(bindings).all().get();
    }

    private void awaitOutage(ApplicationContext service, Class<? extends Exception> reason) {
        soon().untilAsserted(() ->
                assertThatThrownBy(() -> send(service))
                        .hasRootCauseInstanceOf(reason)
                        .matches(Outage::isCauseOf));
    }

    /// Looks at a listener, because the liveness probe ignores the consumer of the settings.
    private static boolean isLoginRejected(ApplicationContext service) {
        return service
                .getBean(MeterRegistry.class)
                .find("kafka.consumer.failed.authentication.total")
                .tag("client.id", id -> id.endsWith(".notes"))
                .functionCounters()
                .stream()
                .anyMatch(failures -> failures.count() > 0);
    }

    private static int liveness(ApplicationContext service) {
        return Http.at(((WebServerApplicationContext) service).getWebServer().getPort())
                .get("/actuator/health/liveness")
                .status();
    }

    private void sendUntil(ApplicationContext service, Callable<Boolean> condition) {
        soon().until(() -> {
            send(service);
            return condition.call();
        });
    }

    private void send(ApplicationContext service) {
        service.getBean(MessagePublisher.class)
                .sendAndAwait(List.of(command(), command(), command()));
    }

    private Outgoing command() {
        var order = new OrderId(UUID.randomUUID());
        var id = new CommandId(order + "/redeem");
        var customer = new CustomerId(UUID.randomUUID());
        sent.add(order.value());
        return Outgoing.to(
                Topics.COUPON_COMMANDS,
                id.value(),
                new RedeemCoupon(
                        id, order, customer, null, new PromoCode("CODE"), 1000, List.of()));
    }

    private static List<UUID> effects(ApplicationContext service) {
        return service.getBean(JdbcClient.class)
                .sql("select order_id from effect")
                .query(UUID.class)
                .list();
    }

    private static int assignedPartitions() throws Exception {
        var group = "growing-service.notes";
        return admin
                .describeConsumerGroups(List.of(group))
                .all()
                .get()
                .get(group)
                .members()
                .stream()
                .mapToInt(member -> member.assignment().topicPartitions().size())
                .sum();
    }

    private static long records(String topic, int fromPartition, int beforePartition)
            throws Exception {
        var ends =
                IntStream.range(fromPartition, beforePartition)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .collect(Collectors.toMap(it -> it, _ -> OffsetSpec.latest()));
        return admin.listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    private static ConditionFactory soon() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(250));
    }
}
