package com.winemall.k8s;

import static com.winemall.k8s.Installation.OPERATORS;
import static com.winemall.k8s.Installation.OWN_SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/// Renders each way to reach a server or a provider, and binds the variables as a service does.
@Tag("slow")
class ConnectionsTest {

    private static final List<String> REDIS_CLIENTS =
            List.of("gateway", "order-service", "coupon-service");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    postgres.ca.secret=servers-ca | sslrootcert=
                    postgres.ca.secret=           | DefaultJavaSSLFactory
                    """)
    void services_and_migrations_verify_the_certificate_of_postgresql(String values, String trust) {
        var clients = checked(values).workloads().filter(it -> it.module().equals("order-service"));

        assertThat(clients)
                .hasSize(2)
                .map(Workload::variables)
                .allSatisfy(variables -> {
                    assertThat(variables)
                            .containsEntry("WINEMALL_POSTGRES_USER", "orders")
                            .containsEntry(
                                    "WINEMALL_POSTGRES_PASSWORD", "<postgres-orders/password>");
                    assertThat(variables.get("WINEMALL_POSTGRES_PARAMETERS"))
                            .startsWith("&")
                            .contains("&sslmode=verify-full", trust);
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kafka.authentication=SCRAM-SHA-512 | SASL_SSL       | SCRAM-SHA-512
                    kafka.authentication=SCRAM-SHA-256 | SASL_SSL       | SCRAM-SHA-256
                    kafka.authentication=PLAIN         | SASL_SSL       | PLAIN
                    kafka.ca.secret=                   | SASL_SSL       | SCRAM-SHA-512
                    kafka.ca.secret=,kafka.tls=false   | SASL_PLAINTEXT | SCRAM-SHA-512
                    """)
    void a_service_logs_in_to_kafka_with_its_own_password(
            String values, String protocol, String mechanism) {
        var service = checked(values).service("order-service");

        var kafka = bind(service, "spring.kafka", KafkaProperties.class);

        assertThat(kafka.getSecurity().getProtocol()).isEqualTo(protocol);
        assertThat(service.variables())
                .containsEntry("WINEMALL_KAFKA_MECHANISM", mechanism)
                .containsEntry("WINEMALL_KAFKA_USER", "order-service")
                .containsEntry("WINEMALL_KAFKA_PASSWORD", "<kafka-order-service/password>");
    }

    @Test
    void a_service_logs_in_to_kafka_with_its_own_certificate() {
        var service = checked("kafka.authentication=certificate").service("order-service");

        var kafka = bind(service, "spring.kafka", KafkaProperties.class);

        assertThat(kafka.getSecurity().getProtocol()).isEqualTo("SSL");
        var bundle = bundles(service).getPem().get(kafka.getSsl().getBundle());
        assertThat(bundle.getTruststore().getCertificate()).endsWith("/ca.crt");
        assertThat(bundle.getKeystore().getCertificate()).endsWith("/user.crt");
        assertThat(bundle.getKeystore().getPrivateKey()).endsWith("/user.key");
        assertThat(service.pod().findValuesAsText("secretName")).contains("kafka-order-service");
        assertThat(service.variables())
                .doesNotContainKeys("WINEMALL_KAFKA_USER", "WINEMALL_KAFKA_PASSWORD");
    }

    @Test
    void all_clients_reach_a_single_redis() {
        assertThat(securedRedis("redis.address=a.example.com:6380"))
                .allSatisfy(redis -> {
                    assertThat(redis.getHost()).isEqualTo("a.example.com");
                    assertThat(redis.getPort()).isEqualTo(6380);
                    assertThat(redis.getSentinel()).isNull();
                    assertThat(redis.getCluster()).isNull();
                });
    }

    @Test
    void all_clients_query_the_sentinels() {
        var clients =
                securedRedis(
                        "redis.mode=sentinel",
                        "redis.address=a.example.com:26379\\,b.example.com:26380",
                        "redis.sentinel.master=shop",
                        "redis.sentinel.user=watcher",
                        "redis.sentinel.password.secret=redis");

        assertThat(clients)
                .map(DataRedisProperties::getSentinel)
                .allSatisfy(sentinel -> {
                    assertThat(sentinel.getNodes())
                            .containsExactly("a.example.com:26379", "b.example.com:26380");
                    assertThat(sentinel.getMaster()).isEqualTo("shop");
                    assertThat(sentinel.getUsername()).isEqualTo("watcher");
                    assertThat(sentinel.getPassword()).isEqualTo("<redis/password>");
                });
    }

    @Test
    void all_clients_know_the_nodes_of_a_cluster() {
        var clients =
                securedRedis(
                        "redis.mode=cluster",
                        "redis.address=a.example.com:7000\\,b.example.com:7001");

        assertThat(clients)
                .allSatisfy(redis -> {
                    assertThat(redis.getCluster().getNodes())
                            .containsExactly("a.example.com:7000", "b.example.com:7001");
                    assertThat(redis.getSentinel()).isNull();
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    EMAIL_SMTP_HOST=a.example EMAIL_FROM=b@a.example                                      | notification-service | [587]
                    EMAIL_SMTP_HOST=a.example EMAIL_SMTP_PORT=465                                         | notification-service | [465]
                    EMAIL_FROM=b@a.example                                                               | notification-service | [80]
                    IDENTIFICATION_PORTONE_CHANNELKEY=channel                                           | user-service         | [443]
                    LOGIN_PROVIDERS_GOOGLE_CLIENTID=shop                                                | user-service         | [443]
                    LOGIN_PROVIDERS_OWN_CLIENTID=shop LOGIN_PROVIDERS_OWN_ISSUER=https://a.example:8443 | user-service         | [443, 8443]
                    PAYMENTS_STRIPE_PUBLISHABLEKEY=pk_test                                              | order-service        | [443]
                    PAYMENTS_PORTONE_STOREID=store                                                      | order-service        | [443]
                    ADDRESSSEARCH_PROVIDER=JUSO                                                         | order-service        | [443]
                    BEACON_ENABLED=true                                                                 | order-service        | [443]
                    REPLENISHMENT_SUPPLIER_URL=https://a.example:8443                                    | product-service      | [8443]
                    """)
    void a_provider_opens_the_policy_of_its_service_only(
            String settings, String caller, String ports) {
        var before = OWN_SERVERS.render("settings.WINEMALL_BEACON_ENABLED=false");

        var after =
                checked(
                        Stream.of(("BEACON_ENABLED=false " + settings).split(" "))
                                .map(it -> "settings.WINEMALL_" + it)
                                .toArray(String[]::new));

        assertThat(after.services())
                .isNotEmpty()
                .allSatisfy(service -> {
                    var opened = new TreeSet<>(EgressCheck.openPorts(after, service));
                    opened.removeAll(EgressCheck.openPorts(before, service));
                    assertThat(opened).hasToString(service.module().equals(caller) ? ports : "[]");
                });
    }

    @Test
    void only_the_service_that_sends_email_has_the_role_for_ses() {
        var manifests = OPERATORS.render();

        var withRole =
                manifests.services().stream()
                        .filter(service -> {
                            var account =
                                    manifests.the(
                                            "ServiceAccount",
                                            service.pod().path("serviceAccountName").asText());
                            return account.at("/metadata/annotations")
                                    .has("eks.amazonaws.com/role-arn");
                        });

        assertThat(withRole).map(Workload::module).containsExactly("notification-service");
    }

    @Test
    void the_simulators_work_with_outside_servers() {
        var manifests = checked("simulators=true");

        assertThat(manifests.all("StatefulSet")).map(Resource::name).containsExactly("simulators");
    }

    /// Returns the settings of all clients, after checking that they use TLS and the password.
    private static List<DataRedisProperties> securedRedis(String... values) {
        return REDIS_CLIENTS.stream()
                .map(checked(values)::service)
                .map(service -> {
                    var redis = bind(service, "spring.data.redis", DataRedisProperties.class);
                    assertThat(redis.getPassword()).isEqualTo("<redis/password>");
                    assertThat(redis.getSsl().isEnabled()).isTrue();
                    assertThat(bundles(service).getPem()).containsKey(redis.getSsl().getBundle());
                    return redis;
                })
                .toList();
    }

    /// Renders the chart for outside servers, and applies all checks.
    private static Manifests checked(String... values) {
        var manifests = OWN_SERVERS.render(values);
        assertThat(Checks.violations(manifests)).isEmpty();
        return manifests;
    }

    private static SslProperties.Bundles bundles(Workload service) {
        return bind(service, "spring.ssl", SslProperties.class).getBundle();
    }

    private static <T> T bind(Workload service, String prefix, Class<T> type) {
        return Binder.get(service.environment()).bind(prefix, type).get();
    }
}
