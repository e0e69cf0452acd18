package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plants a fault for each check and expects exactly its message.
@Tag("slow")
class PlantedFaultsTest {

    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";
    private static final Map<String, Manifests> RENDERED = new HashMap<>();

    @ParameterizedTest
    @MethodSource("faults")
    void a_planted_fault_is_found(
            String overlay, Consumer<Manifests> fault, List<String> complaints) {
        var manifests = RENDERED.computeIfAbsent(overlay, Checks::rendered).copy();
        fault.accept(manifests);

        var found = Checks.complaints(manifests);

        assertThat(found).isEqualTo(complaints);
    }

    /// Every reference to it is reported, too.
    @Test
    void a_missing_service_is_reported() {
        var manifests = Checks.rendered("separate");
        manifests.remove(manifests.the("Deployment", "gateway"));

        var found = Checks.complaints(manifests);

        assertThat(found).contains("gateway does not run");
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                fault(
                        "a variable no service in the process knows",
                        "small",
                        it ->
                                it.all("ConfigMap")
                                        .filter(map -> map.name().startsWith("shop-"))
                                        .forEach(map ->
                                                map.object("/data")
                                                        .put("WINEMALL_MAIL_SHOPS", "x")),
                        "Deployment/all-in-one sets WINEMALL_MAIL_SHOPS, which is no setting"),
                // Failovers
                fault(
                        "asynchronous replication",
                        "production",
                        it ->
                                it.the("Cluster", "orders")
                                        .object("/spec/postgresql")
                                        .remove("synchronous"),
                        "Cluster/orders may lose commits in a failover"),
                fault(
                        "an unclean election",
                        "production",
                        it ->
                                it.the("Kafka", "winemall")
                                        .object("/spec/kafka/config")
                                        .put("unclean.leader.election.enable", true),
                        "Kafka/winemall may lose messages or offsets with a broker"),
                // Ports
                fault(
                        "a probe of no port",
                        "separate",
                        it ->
                                container(it, "StatefulSet", "valkey", "/livenessProbe/tcpSocket")
                                        .put("port", "reddis"),
                        "StatefulSet/valkey: livenessProbe asks on reddis, where nothing listens"),
                fault(
                        "a probe of something else",
                        "separate",
                        it ->
                                container(it, "Deployment", "gateway", "/readinessProbe/httpGet")
                                        .put("path", "/"),
                        "Deployment/gateway: readinessProbe does not ask /actuator/health/readiness"),
                fault(
                        "a service's other port",
                        "separate",
                        it -> {
                            container(it, "Deployment", "gateway", "/ports/0")
                                    .put("containerPort", 8089);
                            it.remove(it.the("NetworkPolicy", "from-simulators"));
                            ((ArrayNode) it.the("NetworkPolicy", "simulators").at("/spec/egress"))
                                    .removeAll();
                            // Both name the gateway.
                            var arguments =
                                    (ArrayNode)
                                            it.the("StatefulSet", "simulators")
                                                    .at(CONTAINER + "/args");
                            arguments.remove(6);
                            arguments.remove(4);
                        },
                        "Deployment/gateway does not listen on 8080, as its settings say"),
                fault(
                        "a Service of no port",
                        "separate",
                        it ->
                                it.the("Service", "postgres")
                                        .object("/spec/ports/0")
                                        .put("targetPort", "sql"),
                        "Service/postgres sends to port sql of StatefulSet/postgres, where nothing listens"),
                fault(
                        "a route to nowhere",
                        "production",
                        it ->
                                it.the("HTTPRoute", "shop")
                                        .object("/spec/rules/0/backendRefs/0")
                                        .put("port", 80),
                        "HTTPRoute/shop leads to gateway:80, which is not there"),
                fault(
                        "an ingress to nowhere",
                        "separate",
                        it ->
                                it.the("Ingress", "winemall")
                                        .object("/spec/rules/0/http/paths/0/backend/service")
                                        .put("name", "door"),
                        "Ingress/winemall leads to door:\"http\", which is not there"),
                fault(
                        "a monitor of no port",
                        "production",
                        it ->
                                it.the("PodMonitor", "gateway")
                                        .object("/spec/podMetricsEndpoints/0")
                                        .put("port", "management"),
                        "PodMonitor/gateway looks at port management of Deployment/gateway, where nothing listens"),
                // References
                fault(
                        "a missing Secret",
                        "separate",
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
                        "production",
                        it ->
                                reference(
                                                it,
                                                "Deployment",
                                                "order-service",
                                                "WINEMALL_FIRSTCOME_RECEIPTKEY")
                                        .put("key", "receipts"),
                        "Deployment/order-service reads receipts of Secret/order-service, which has no such key"),
                fault(
                        "a certificate of no user",
                        "production",
                        it -> it.remove(it.the("KafkaUser", "keda")),
                        "TriggerAuthentication/kafka reads Secret/kafka-keda, which does not exist",
                        "TriggerAuthentication/kafka reads Secret/kafka-keda, which does not exist"),
                fault(
                        "a missing ConfigMap",
                        "separate",
                        it ->
                                it.the("StatefulSet", "valkey")
                                        .object(POD + "/volumes/0/configMap")
                                        .put("name", "valkey"),
                        "StatefulSet/valkey reads ConfigMap/valkey, which does not exist"),
                // Settings
                fault(
                        "a setting there is not",
                        "separate",
                        it ->
                                settings(it, "order-service")
                                        .put("WINEMALL_ORDERS_PAYMENTWINDWO", "5m"),
                        "Deployment/order-service sets WINEMALL_ORDERS_PAYMENTWINDWO, which is no setting"),
                fault(
                        "a setting of another service",
                        "separate",
                        it -> settings(it, "order-service").put("WINEMALL_MAIL_LEASE", "x"),
                        "Deployment/order-service sets WINEMALL_MAIL_LEASE, which is no setting"),
                fault(
                        "an invalid certificate bundle",
                        "production",
                        it ->
                                settings(it, "kafka")
                                        .put("SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERT", "x"),
                        "Deployment/coupon-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound.",
                        "Deployment/notification-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound.",
                        "Deployment/order-orchestrator sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound.",
                        "Deployment/order-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound.",
                        "Deployment/product-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound.",
                        "Deployment/user-service sets invalid certificate bundles: The elements [spring.ssl.bundle.pem.kafka.keystore.cert] were left unbound."),
                fault(
                        "a provider on its own machine",
                        "separate",
                        it -> {
                            settings(it, "order-service").remove("WINEMALL_PAYMENTS_PROVIDER_URL");
                            it.remove(it.the("NetworkPolicy", "to-the-payment-provider"));
                            ((ArrayNode) it.the("NetworkPolicy", "simulators").at("/spec/ingress"))
                                    .remove(2);
                        },
                        "Deployment/order-service leaves winemall.payments.provider.url at http://127.0.0.1:8091, which is its own machine"),
                fault(
                        "instances that migrate",
                        "separate",
                        it ->
                                variable(it, "Deployment", "user-service", "WINEMALL_MIGRATIONS")
                                        .put("value", "run"),
                        "Deployment/user-service has WINEMALL_MIGRATIONS=run and needs await"),
                // Kafka
                fault(
                        "a topic that is missing",
                        "production",
                        it -> it.remove(it.the("KafkaTopic", "product.commands.stock.dlt")),
                        "KafkaTopic/product.commands.stock.dlt is missing"),
                fault(
                        "an unused topic",
                        "production",
                        it ->
                                it.the("KafkaTopic", "order.entries")
                                        .object("/metadata")
                                        .put("name", "order.entry"),
                        "KafkaTopic/order.entries is missing",
                        "KafkaTopic/order.entry is unused"),
                fault(
                        "a topic that goes with its broker",
                        "production",
                        it ->
                                it.the("KafkaTopic", "order.events")
                                        .object("/spec")
                                        .put("replicas", 1),
                        "KafkaTopic/order.events may be lost with a broker, or be read only"),
                fault(
                        "a right that is missing",
                        "production",
                        it -> operations(it, "product-service", "product.events").remove(1),
                        "KafkaUser/product-service may not Write product.events"),
                fault(
                        "a right too many",
                        "production",
                        it -> operations(it, "product-service", "product.events").add("Read"),
                        "KafkaUser/product-service may Read product.events, and does not"),
                fault(
                        "another service's consumers",
                        "production",
                        it ->
                                it.the("KafkaUser", "user-service")
                                        .object("/spec/authorization/acls/0/resource")
                                        .put("name", "order-service."),
                        "KafkaUser/user-service may read as [order-service.], and is user-service.*"),
                fault(
                        "a service Kafka does not know",
                        "production",
                        it ->
                                it.the("KafkaUser", "coupon-service")
                                        .object("/metadata")
                                        .put("name", "coupons"),
                        "Deployment/coupon-service reads Secret/kafka-coupon-service, which does not exist",
                        "KafkaUser/coupon-service is missing"),
                // Images
                fault(
                        "whatever is newest",
                        "separate",
                        it ->
                                container(it, "StatefulSet", "postgres", "")
                                        .put("image", "postgres:latest"),
                        "StatefulSet/postgres runs postgres:latest, which has no fixed tag"),
                fault(
                        "an unknown image",
                        "separate",
                        it ->
                                container(it, "StatefulSet", "simulators", "")
                                        .put("image", "ghcr.io/winemall/inside:1.0.0"),
                        "StatefulSet/simulators runs ghcr.io/winemall/inside, which is not built here"),
                fault(
                        "another service's image",
                        "separate",
                        it ->
                                container(it, "Deployment", "gateway", "")
                                        .put("image", "ghcr.io/winemall/user-service:1.0.0"),
                        "Deployment/gateway runs ghcr.io/winemall/user-service"),
                fault(
                        "a migration of the last release",
                        "separate",
                        it ->
                                container(it, "Job", "order-service-migration.1.0.0", "")
                                        .put("image", "ghcr.io/winemall/order-service:1.0.1"),
                        "Job/order-service-migration.1.0.0 is not named order-service-migration.1.0.1, as its version is"),
                fault(
                        "a version too long for a Job",
                        "separate",
                        it -> {
                            var commit = "0123456789abcdef0123456789abcdef01234567";
                            container(it, "Job", "product-service-migration.1.0.0", "")
                                    .put("image", "ghcr.io/winemall/product-service:" + commit);
                            it.the("Job", "product-service-migration.1.0.0")
                                    .object("/metadata")
                                    .put("name", "product-service-migration." + commit);
                        },
                        "Job/product-service-migration.0123456789abcdef0123456789abcdef01234567 has a name no Job may have"),
                fault(
                        "a service without its migration",
                        "separate",
                        it -> it.remove(it.the("Job", "order-service-migration.1.0.0")),
                        "no Job migrates order-service"),
                // Calls
                fault(
                        "a call without an egress policy",
                        "separate",
                        it -> it.remove(it.the("NetworkPolicy", "to-the-mailbox")),
                        "Deployment/notification-service asks StatefulSet/simulators on 8025, and no policy lets it send that"),
                fault(
                        "a call without an ingress policy",
                        "separate",
                        it -> it.remove(it.the("NetworkPolicy", "from-simulators")),
                        "StatefulSet/simulators asks Deployment/gateway on 8080, and no policy lets that be heard"),
                fault(
                        "a service that may not ask itself",
                        "separate",
                        it ->
                                ((ArrayNode)
                                                it.the("NetworkPolicy", "notification-service")
                                                        .at("/spec/ingress/0/from"))
                                        .remove(2),
                        "Deployment/notification-service asks Deployment/notification-service on 8086, and no policy lets that be heard"),
                fault(
                        "an unused egress policy",
                        "separate",
                        it ->
                                ((ArrayNode)
                                                it.the("NetworkPolicy", "from-simulators")
                                                        .at("/spec/ingress/0/from"))
                                        .addObject()
                                        .putObject("podSelector")
                                        .putObject("matchLabels")
                                        .put("app.kubernetes.io/name", "kafka"),
                        "StatefulSet/kafka may be heard by Deployment/gateway on 8080, and does not ask it"),
                fault(
                        "a way to anybody",
                        "separate",
                        it ->
                                it.the("NetworkPolicy", "to-the-mailbox")
                                        .object("/spec/egress/0")
                                        .remove("to"),
                        "Deployment/notification-service may leave its namespace, and does not",
                        "Deployment/notification-service may leave the cluster, and does not"),
                fault(
                        "an unknown host",
                        "separate",
                        it ->
                                settings(it, "product-service")
                                        .put(
                                                "WINEMALL_REPLENISHMENT_FACTORY_URL",
                                                "http://factory:8090"),
                        "Deployment/product-service asks factory, which is unknown",
                        "Deployment/product-service may be heard by StatefulSet/simulators on 8090, and does not ask it",
                        "Deployment/product-service may send to StatefulSet/simulators on 8090, and does not ask it"),
                fault(
                        "no default policy",
                        "separate",
                        it -> it.remove(it.the("NetworkPolicy", "deny-all")),
                        "Job/coupon-service-migration.1.0.0: no policy restricts its ingress",
                        "Job/notification-service-migration.1.0.0: no policy restricts its ingress",
                        "Job/order-orchestrator-migration.1.0.0: no policy restricts its ingress",
                        "Job/order-service-migration.1.0.0: no policy restricts its ingress",
                        "Job/product-service-migration.1.0.0: no policy restricts its ingress",
                        "Job/user-service-migration.1.0.0: no policy restricts its ingress"),
                fault(
                        "a door to the outside",
                        "production",
                        it ->
                                ((ArrayNode)
                                                it.the("NetworkPolicy", "to-the-outside")
                                                        .at(
                                                                "/spec/podSelector/matchExpressions/0/values"))
                                        .add("user-service"),
                        "Deployment/user-service may leave the cluster, and does not"),
                fault(
                        "an external provider without an egress policy",
                        "production",
                        it ->
                                ((ArrayNode)
                                                it.the("NetworkPolicy", "to-the-outside")
                                                        .at(
                                                                "/spec/podSelector/matchExpressions/0/values"))
                                        .remove(0),
                        "Deployment/order-service leaves the cluster, and no policy lets it"),
                fault(
                        "traces that do not get out",
                        "production",
                        it -> it.remove(it.the("NetworkPolicy", "to-the-collector")),
                        Stream.of(
                                        "coupon-service",
                                        "gateway",
                                        "notification-service",
                                        "order-orchestrator",
                                        "order-service",
                                        "product-service",
                                        "user-service")
                                .map(it ->
                                        "Deployment/%s leaves its namespace, and no policy lets it"
                                                .formatted(it))
                                .toArray(String[]::new)),
                // Scaling
                fault(
                        "a scaler that finds no Kafka",
                        "production",
                        it ->
                                it.the("ScaledObject", "coupon-service")
                                        .object("/spec/triggers/0/metadata")
                                        .put("bootstrapServers", "winemall-kafka-bootstrap:9093"),
                        "ScaledObject/coupon-service is scaled by what winemall-kafka-bootstrap:9093 says, which is not found from another namespace"),
                fault(
                        "the lag of an unknown consumer",
                        "production",
                        it ->
                                it.the("ScaledObject", "coupon-service")
                                        .object("/spec/triggers/0/metadata")
                                        .put("consumerGroup", "coupon-service.coupons"),
                        "ScaledObject/coupon-service looks at coupon-service.coupons on coupon.commands, which is no consumer"),
                fault(
                        "more instances than partitions",
                        "production",
                        it ->
                                it.the("ScaledObject", "order-service")
                                        .object("/spec")
                                        .put("maxReplicaCount", 25),
                        "ScaledObject/order-service: more instances than order.outcomes has partitions"),
                fault(
                        "two who say how many",
                        "production",
                        it -> it.the("Deployment", "gateway").object("/spec").put("replicas", 2),
                        "Deployment/gateway says how many there are, and so does its scaler"),
                fault(
                        "a missing scale target",
                        "production",
                        it ->
                                it.the("ScaledObject", "gateway")
                                        .object("/spec/scaleTargetRef")
                                        .put("name", "door"),
                        "ScaledObject/gateway scales door, which is not there"),
                // Alerts
                fault(
                        "an alert that was changed here only",
                        "production",
                        it ->
                                it.the("PrometheusRule", "winemall")
                                        .object("/spec/groups/0/rules/0")
                                        .put("for", "1h"),
                        "PrometheusRule/winemall is not what deploy/monitoring/alerts.yaml says"),
                fault(
                        "a service without an alert",
                        "production",
                        it -> {
                            var rule = it.the("PrometheusRule", "winemall");
                            var alert = rule.object("/spec/groups/5/rules/1");
                            var expression = alert.path("expr").asText();
                            alert.put("expr", expression.replace("gateway", "door"));
                        },
                        "PrometheusRule/winemall does not miss gateway",
                        "PrometheusRule/winemall is not what deploy/monitoring/alerts.yaml says"),
                fault(
                        "an alert without a runbook section",
                        "production",
                        it ->
                                it.the("PrometheusRule", "platform")
                                        .object("/spec/groups/0/rules/0")
                                        .put("alert", "Something"),
                        "PrometheusRule/platform: the runbook does not explain Something"));
    }

    private static Arguments fault(
            String name, String overlay, Consumer<Manifests> fault, String... complaints) {
        return Arguments.of(overlay, Named.of(name, fault), List.of(complaints));
    }

    private static ObjectNode container(
            Manifests manifests, String kind, String name, String pointer) {
        return manifests.the(kind, name).object(CONTAINER + pointer);
    }

    /// A ConfigMap by its name without the content hash.
    private static ObjectNode settings(Manifests manifests, String name) {
        return manifests
                .all("ConfigMap")
                .filter(it -> it.name().matches(name + "-[a-z0-9]{10}"))
                .findFirst()
                .orElseThrow()
                .object("/data");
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
