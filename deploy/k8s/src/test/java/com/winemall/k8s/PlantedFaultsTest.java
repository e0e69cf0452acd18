package com.winemall.k8s;

import static com.winemall.k8s.Installation.OPERATORS;
import static com.winemall.k8s.Installation.OWN_SERVERS;
import static com.winemall.k8s.Installation.TRIAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects a fault for each check and expects exactly its message.
@Tag("slow")
class PlantedFaultsTest {

    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";

    @ParameterizedTest
    @MethodSource("faults")
    void a_planted_bug_is_found(
            Installation installation, Consumer<Manifests> fault, List<String> violations) {
        var manifests = installation.render();
        fault.accept(manifests);

        var found = Checks.violations(manifests);

        assertThat(found).isEqualTo(violations);
    }

    /// Every reference to it is reported, too.
    @Test
    void a_missing_service_is_reported() {
        var manifests = TRIAL.render();
        manifests.remove(manifests.the("Deployment", "gateway"));

        var found = Checks.violations(manifests);

        assertThat(found).contains("gateway does not run");
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                // Failovers
                fault(
                        "asynchronous replication",
                        OPERATORS,
                        it ->
                                it.the("Cluster", "postgres")
                                        .object("/spec/postgresql")
                                        .remove("synchronous"),
                        "Cluster/postgres may lose commits in a failover"),
                fault(
                        "an unclean election",
                        OPERATORS,
                        it ->
                                it.the("Kafka", "winemall")
                                        .object("/spec/kafka/config")
                                        .put("unclean.leader.election.enable", true),
                        "Kafka/winemall may lose messages or offsets with a broker"),
                // Ports
                fault(
                        "a probe of no port",
                        TRIAL,
                        it ->
                                container(it, "StatefulSet", "valkey", "/livenessProbe/tcpSocket")
                                        .put("port", "reddis"),
                        "StatefulSet/valkey: livenessProbe probes reddis, where nothing listens"),
                fault(
                        "a probe of something else",
                        TRIAL,
                        it ->
                                container(it, "Deployment", "gateway", "/readinessProbe/httpGet")
                                        .put("path", "/"),
                        "Deployment/gateway: readinessProbe does not probe /actuator/health/readiness"),
                fault(
                        "a service's other port",
                        OWN_SERVERS,
                        it -> {
                            container(it, "Deployment", "gateway", "/ports/0")
                                    .put("containerPort", 8089);
                            it.remove(it.the("Pod", "winemall-test"));
                        },
                        "Deployment/gateway does not listen on 8080, as its settings say"),
                fault(
                        "a Service of no port",
                        TRIAL,
                        it ->
                                it.the("Service", "postgres")
                                        .object("/spec/ports/0")
                                        .put("targetPort", "sql"),
                        "Service/postgres sends to port sql of StatefulSet/postgres, where nothing listens"),
                fault(
                        "a route to nowhere",
                        OPERATORS,
                        it ->
                                it.the("HTTPRoute", "shop")
                                        .object("/spec/rules/0/backendRefs/0")
                                        .put("port", 80),
                        "HTTPRoute/shop leads to gateway:80, which is not there"),
                fault(
                        "a monitor of no port",
                        OPERATORS,
                        it ->
                                it.the("PodMonitor", "gateway")
                                        .object("/spec/podMetricsEndpoints/0")
                                        .put("port", "management"),
                        "PodMonitor/gateway scrapes port management of Deployment/gateway, where nothing listens"),
                // References
                fault(
                        "a missing Secret",
                        TRIAL,
                        it ->
                                reference(
                                                it,
                                                "Deployment",
                                                "order-orchestrator",
                                                "WINEMALL_AUDITOR_SECRET")
                                        .put("name", "revisor"),
                        "Deployment/order-orchestrator reads Secret/revisor, which does not exist"),
                fault(
                        "a key that is not there",
                        OPERATORS,
                        it ->
                                reference(
                                                it,
                                                "Deployment",
                                                "order-service",
                                                "WINEMALL_FIRSTCOME_RECEIPTKEY")
                                        .put("key", "receipts"),
                        "Deployment/order-service reads receipts of Secret/winemall, which has no such key"),
                fault(
                        "a certificate that is not mounted",
                        OWN_SERVERS,
                        it -> container(it, "Deployment", "gateway", "").remove("volumeMounts"),
                        "Deployment/gateway reads /etc/winemall/redis/ca.crt, which is not mounted"),
                fault(
                        "a missing ConfigMap",
                        TRIAL,
                        it -> it.remove(it.the("ConfigMap", "postgres-databases")),
                        "StatefulSet/postgres reads ConfigMap/postgres-databases, which does not exist"),
                // Settings
                fault(
                        "a setting there is not",
                        TRIAL,
                        it -> set(it, "order-service", "WINEMALL_ORDERS_PAYMENTWINDWO", "5m"),
                        "Deployment/order-service sets WINEMALL_ORDERS_PAYMENTWINDWO, which is no setting"),
                fault(
                        "a setting of another service",
                        TRIAL,
                        it -> set(it, "order-service", "WINEMALL_EMAIL_LEASE", "x"),
                        "Deployment/order-service sets WINEMALL_EMAIL_LEASE, which is no setting"),
                fault(
                        "an invalid certificate bundle",
                        OPERATORS,
                        it ->
                                set(
                                        it,
                                        "user-service",
                                        "SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERT",
                                        "x"),
                        "Deployment/user-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound."),
                fault(
                        "a provider on its own machine",
                        OWN_SERVERS,
                        it ->
                                it.services()
                                        .forEach(service ->
                                                set(
                                                        it,
                                                        service.module(),
                                                        "WINEMALL_PAYMENTS_PROVIDER_KIND",
                                                        "SIMULATOR")),
                        "Deployment/order-service leaves winemall.payments.provider.url at http://127.0.0.1:8091, which is its own machine"),
                fault(
                        "instances that migrate",
                        TRIAL,
                        it ->
                                variable(it, "Deployment", "user-service", "WINEMALL_MIGRATIONS")
                                        .put("value", "run"),
                        "Deployment/user-service has WINEMALL_MIGRATIONS=run and needs await"),
                // Kafka
                fault(
                        "a topic that is missing",
                        OPERATORS,
                        it -> it.remove(it.the("KafkaTopic", "product.commands.stock.dlt")),
                        "KafkaTopic/product.commands.stock.dlt is missing"),
                fault(
                        "an unused topic",
                        OPERATORS,
                        it ->
                                it.the("KafkaTopic", "order.invoices")
                                        .object("/metadata")
                                        .put("name", "order.invoice"),
                        "KafkaTopic/order.invoice is unused",
                        "KafkaTopic/order.invoices is missing"),
                fault(
                        "a topic that goes with its broker",
                        OPERATORS,
                        it ->
                                it.the("KafkaTopic", "order.events")
                                        .object("/spec")
                                        .put("replicas", 1),
                        "KafkaTopic/order.events may be lost with a broker, or be read only"),
                fault(
                        "a right that is missing",
                        OPERATORS,
                        it -> operations(it, "product-service", "product.events").remove(1),
                        "KafkaUser/product-service may not Write product.events"),
                fault(
                        "a right too many",
                        OPERATORS,
                        it -> operations(it, "product-service", "product.events").add("Read"),
                        "KafkaUser/product-service may Read product.events, and does not"),
                fault(
                        "another service's consumers",
                        OPERATORS,
                        it ->
                                it.the("KafkaUser", "user-service")
                                        .object("/spec/authorization/acls/0/resource")
                                        .put("name", "order-service."),
                        "KafkaUser/user-service may read as [order-service.], and is user-service.*"),
                fault(
                        "a service Kafka does not know",
                        OPERATORS,
                        it ->
                                it.the("KafkaUser", "coupon-service")
                                        .object("/metadata")
                                        .put("name", "coupons"),
                        "Deployment/coupon-service reads Secret/kafka-coupon-service, which does not exist",
                        "KafkaUser/coupon-service is missing"),
                // Images
                fault(
                        "the tag latest",
                        TRIAL,
                        it ->
                                container(it, "StatefulSet", "postgres", "")
                                        .put("image", "postgres:latest"),
                        "StatefulSet/postgres runs postgres:latest, which has no fixed tag"),
                fault(
                        "an unknown image",
                        TRIAL,
                        it ->
                                container(it, "StatefulSet", "simulators", "")
                                        .put("image", "localhost/winemall/inside:1.0.0"),
                        "StatefulSet/simulators runs localhost/winemall/inside, which is not built here"),
                fault(
                        "another service's image",
                        TRIAL,
                        it ->
                                container(it, "Deployment", "gateway", "")
                                        .put("image", "localhost/winemall/user-service:1.0.0"),
                        "Deployment/gateway runs localhost/winemall/user-service"),
                fault(
                        "a service without its migration",
                        TRIAL,
                        it ->
                                it.all()
                                        .removeIf(job ->
                                                job.name().startsWith("order-service-migration-")),
                        "no Job migrates order-service"),
                // Calls
                fault(
                        "a call without an egress policy",
                        TRIAL,
                        it -> rules(it, "notification-service", "egress").removeIf(names("8025")),
                        "Deployment/notification-service calls StatefulSet/simulators on 8025, and no egress policy allows it"),
                fault(
                        "a call without an ingress policy",
                        TRIAL,
                        it -> rules(it, "gateway", "ingress/0/from").removeIf(names("simulators")),
                        "StatefulSet/simulators calls Deployment/gateway on 8080, and no ingress policy allows it"),
                fault(
                        "a service that may not call itself",
                        TRIAL,
                        it ->
                                rules(it, "notification-service", "ingress/0/from")
                                        .removeIf(names("notification-service")),
                        "Deployment/notification-service calls Deployment/notification-service on 8086, and no ingress policy allows it"),
                fault(
                        "an unused ingress policy",
                        TRIAL,
                        it ->
                                rules(it, "gateway", "ingress/0/from")
                                        .addObject()
                                        .putObject("podSelector")
                                        .putObject("matchLabels")
                                        .put("app.kubernetes.io/name", "kafka"),
                        "StatefulSet/kafka may be admitted by Deployment/gateway on 8080, and does not call it"),
                fault(
                        "egress to any address",
                        TRIAL,
                        it ->
                                it.the("NetworkPolicy", "simulators")
                                        .object("/spec/egress/0")
                                        .remove("to"),
                        "StatefulSet/simulators may connect out on port 8080, and does not"),
                fault(
                        "an unknown host",
                        TRIAL,
                        it ->
                                set(
                                        it,
                                        "product-service",
                                        "WINEMALL_REPLENISHMENT_SUPPLIER_URL",
                                        "http://supplier:8090"),
                        "Deployment/product-service calls supplier, which is unknown",
                        "Deployment/product-service may be admitted by StatefulSet/simulators on 8090, and does not call it",
                        "Deployment/product-service may send to StatefulSet/simulators on 8090, and does not call it"),
                fault(
                        "a pod without a policy",
                        TRIAL,
                        it -> {
                            it.the("Pod", "winemall-test").object("/metadata").remove("labels");
                            it.the("Pod", "winemall-test")
                                    .object("/spec/containers/0")
                                    .remove("command");
                        },
                        "Pod/winemall-test connects out on port 53, and no policy lets it",
                        "Pod/winemall-test: no policy restricts its egress",
                        "Pod/winemall-test: no policy restricts its ingress"),
                fault(
                        "an unused external port",
                        OPERATORS,
                        it ->
                                rules(it, "user-service", "egress")
                                        .addObject()
                                        .putArray("ports")
                                        .addObject()
                                        .put("port", 443),
                        "Deployment/user-service may connect out on port 443, and does not"),
                fault(
                        "an external provider without an egress policy",
                        OPERATORS,
                        it -> rules(it, "order-service", "egress").removeIf(names("443")),
                        "Deployment/order-service connects out on port 443, and no policy lets it"),
                fault(
                        "traces that do not get out",
                        OPERATORS,
                        it -> rules(it, "gateway", "egress").removeIf(names("4318")),
                        "Deployment/gateway connects out on port 4318, and no policy lets it"),
                // Scaling
                fault(
                        "a scaler that finds no Prometheus",
                        OPERATORS,
                        it ->
                                it.the("ScaledObject", "gateway")
                                        .object("/spec/triggers/0/metadata")
                                        .put("serverAddress", "http://prometheus:9090"),
                        "ScaledObject/gateway calls http://prometheus:9090, which is not found from another namespace"),
                fault(
                        "an unknown metric",
                        OPERATORS,
                        it ->
                                it.the("ScaledObject", "gateway")
                                        .object("/spec/triggers/0/metadata")
                                        .put("query", "max(winemall_peak_visitors{})"),
                        "ScaledObject/gateway queries winemall_peak_visitors, which is no metric"),
                fault(
                        "more instances than partitions",
                        OPERATORS,
                        it ->
                                it.the("ScaledObject", "order-service")
                                        .object("/spec")
                                        .put("maxReplicaCount", 25),
                        "ScaledObject/order-service: more instances than its topics have partitions"),
                fault(
                        "replicas set twice",
                        OPERATORS,
                        it -> it.the("Deployment", "gateway").object("/spec").put("replicas", 2),
                        "Deployment/gateway sets replicas, and so does its scaler"),
                fault(
                        "a missing scale target",
                        OPERATORS,
                        it ->
                                it.the("ScaledObject", "gateway")
                                        .object("/spec/scaleTargetRef")
                                        .put("name", "door"),
                        "ScaledObject/gateway scales door, which is not there"),
                // Alerts
                fault(
                        "a service without an alert",
                        OPERATORS,
                        it ->
                                it.the("PodMonitor", "gateway")
                                        .object("/spec/podMetricsEndpoints/0/relabelings/0")
                                        .put("replacement", "shop/gateway"),
                        "PrometheusRule/winemall has no absence alert for gateway"),
                fault(
                        "an alert without a runbook section",
                        OPERATORS,
                        it ->
                                it.the("PrometheusRule", "platform")
                                        .object("/spec/groups/0/rules/0")
                                        .put("alert", "Something"),
                        "PrometheusRule/platform: the runbook does not explain Something"));
    }

    private static Arguments fault(
            String name,
            Installation installation,
            Consumer<Manifests> fault,
            String... violations) {
        return Arguments.of(installation, Named.of(name, fault), List.of(violations));
    }

    private static ObjectNode container(
            Manifests manifests, String kind, String name, String pointer) {
        return manifests.the(kind, name).object(CONTAINER + pointer);
    }

    /// The last variable of a name counts.
    private static void set(Manifests manifests, String service, String variable, String value) {
        container(manifests, "Deployment", service, "")
                .withArrayProperty("env")
                .addObject()
                .put("name", variable)
                .put("value", value);
    }

    private static ArrayNode rules(Manifests manifests, String policy, String pointer) {
        return (ArrayNode) manifests.the("NetworkPolicy", policy).at("/spec/" + pointer);
    }

    private static Predicate<JsonNode> names(String text) {
        return node -> node.toString().contains(text);
    }

    private static ObjectNode reference(
            Manifests manifests, String kind, String name, String variable) {
        return (ObjectNode) variable(manifests, kind, name, variable).at("/valueFrom/secretKeyRef");
    }

    private static ObjectNode variable(
            Manifests manifests, String kind, String name, String variable) {
        return (ObjectNode)
                manifests
                        .the(kind, name)
                        .elements(CONTAINER + "/env")
                        .filter(it -> it.path("name").asText().equals(variable))
                        .findFirst()
                        .orElseThrow();
    }

    private static ArrayNode operations(Manifests manifests, String user, String topic) {
        return (ArrayNode)
                manifests
                        .the("KafkaUser", user)
                        .elements("/spec/authorization/acls")
                        .filter(it -> it.at("/resource/name").asText().equals(topic))
                        .findFirst()
                        .orElseThrow()
                        .path("operations");
    }
}
