package com.winemall.k8s;

import static com.winemall.k8s.Installation.OPERATORS;
import static com.winemall.k8s.Installation.OWN_SERVERS;
import static com.winemall.k8s.Installation.TRIAL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.convert.DurationStyle;

@Tag("slow")
class ChartTest {

    @Tag("smoke")
    @ParameterizedTest
    @EnumSource
    void the_manifests_pass_all_checks(Installation installation) {
        var manifests = installation.render();

        var violations = Checks.violations(manifests);

        assertThat(violations).isEmpty();
    }

    /// The alerts and the dashboards come from outside the chart's directory.
    @Test
    void the_packaged_chart_is_complete_and_runs_the_images_of_its_version(
            @TempDir Path directory) {
        Programs.output(
                List.of(
                        "helm",
                        "package",
                        "chart",
                        "--version=7.8.9",
                        "--app-version=7.8.9",
                        "--destination=" + directory));

        var packaged = OPERATORS.render(directory.resolve("winemall-7.8.9.tgz"));

        assertThat(packaged.all()).isEqualTo(OPERATORS.render("image.tag=7.8.9").all());
        assertThat(Resource.texts(packaged.the("ConfigMap", "dashboards").at("/data")))
                .containsOnlyKeys(
                        Project.ROOT.resolve("deploy/monitoring/dashboards").toFile().list());
    }

    @Test
    void neither_an_upgrade_nor_a_drained_node_takes_all_instances_of_a_service() {
        var manifests = OWN_SERVERS.render();

        assertThat(manifests.services())
                .isNotEmpty()
                .allSatisfy(service -> {
                    var deployment = service.resource().at("/spec");
                    var budget = manifests.the("PodDisruptionBudget", service.name()).at("/spec");
                    assertThat(deployment.requiredAt("/strategy/rollingUpdate/maxUnavailable"))
                            .hasToString("0");
                    assertThat(budget.path("selector")).isEqualTo(deployment.path("selector"));
                    assertThat(budget.path("maxUnavailable").asInt())
                            .isPositive()
                            .isLessThan(deployment.path("replicas").asInt());
                });
    }

    @Test
    void helm_test_probes_every_service() {
        var manifests = OWN_SERVERS.render();

        var pod = manifests.the("Pod", "winemall-test");

        assertThat(pod.at("/metadata/annotations").path("helm.sh/hook").asText()).isEqualTo("test");
        assertThat(pod.at("/spec/containers/0/command").toString())
                .contains(
                        Checks.SHOP.services().stream()
                                .map(it -> it.name() + ":" + it.port())
                                .toList());
    }

    /// Both the template and `setup/secrets` cut the key's numbers out of its binary form.
    @Test
    void the_generated_keys_can_sign_receipts() throws Exception {
        var name = "WINEMALL_FIRSTCOME_RECEIPTKEY";
        var ofTrial = TRIAL.render().the("Secret", "winemall").at("/data/" + name).binaryValue();
        var ofScript =
                OWN_SERVERS.render().the("Secret", "winemall").at("/stringData/" + name).asText();

        for (var key : List.of(ECKey.parse(new String(ofTrial, UTF_8)), ECKey.parse(ofScript))) {
            var receipt = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload("receipt"));
            receipt.sign(new ECDSASigner(key));

            assertThat(receipt.verify(new ECDSAVerifier(key.toPublicJWK()))).isTrue();
        }
    }

    @Test
    void the_script_for_kafka_creates_the_topics_of_the_code() {
        var commands = Programs.output(List.of("setup/kafka", "topics")).lines();

        assertThat(commands)
                .map(command -> command.replaceAll(".* --topic (\\S+) .*", "$1"))
                .containsExactlyInAnyOrderElementsOf(Checks.SHOP.topics());
    }

    @Test
    void the_script_for_a_single_broker_makes_every_topic_flush() {
        var commands =
                Programs.output(List.of("env", "REPLICAS=1", "setup/kafka", "topics")).lines();

        assertThat(commands)
                .filteredOn(command -> command.contains("--add-config flush.messages=1"))
                .map(command -> command.replaceAll(".* --topic (\\S+) .*", "$1"))
                .containsExactlyInAnyOrderElementsOf(Checks.SHOP.topics());
    }

    /// Both instances of notification-service report the same release, and another shop has a
    /// larger one. KEDA divides each query by its threshold, and takes the largest result.
    @ParameterizedTest
    @CsvSource({
        "gateway, 0, 0, 2",
        "gateway, 1, 0, 3",
        "gateway, 2, 60000, 8",
        "order-service, 0, 0, 2",
        "order-service, 1, 60000, 4"
    })
    void a_service_grows_before_a_release_causes_any_load(
            String service, int releases, int customers, int instances, @TempDir Path directory)
            throws IOException {
        var scaled = OPERATORS.render().the("ScaledObject", service);
        var expected = "vector(%s)".formatted(scaled.at("/spec/minReplicaCount"));
        for (var trigger : scaled.tree().findParents("query")) {
            var needed =
                    "ceil((%s) / %s)"
                            .formatted(
                                    trigger.path("query").asText(),
                                    trigger.path("threshold").asText());
            expected = "(%s > %s or %s)".formatted(needed, expected, expected);
        }
        var test =
                """
                tests:
                  - input_series:
                      - {series: 'winemall_peak_releases{namespace="winemall", pod="a"}', values: '%1$d'}
                      - {series: 'winemall_peak_releases{namespace="winemall", pod="b"}', values: '%1$d'}
                      - {series: 'winemall_peak_customers{namespace="winemall", pod="a"}', values: '%2$d'}
                      - {series: 'winemall_peak_customers{namespace="winemall", pod="b"}', values: '%2$d'}
                      - {series: 'winemall_peak_customers{namespace="other"}', values: '90000'}
                    interval: 1m
                    promql_expr_test:
                      - {expr: '%3$s', eval_time: 1m, exp_samples: [{labels: '{}', value: %4$d}]}
                """
                        .formatted(releases, customers, expected, instances);
        var file = Files.writeString(directory.resolve("test.yaml"), test);

        var result = Programs.output(List.of("promtool", "test", "rules", file.toString()));

        assertThat(result).contains("SUCCESS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxConnections", "maxParallelRequests", "maxPendingRequests"})
    void one_proxy_passes_as_many_open_pages_as_the_gateways_accept(String limit) {
        var manifests = OPERATORS.render();
        int gateways = manifests.the("ScaledObject", "gateway").at("/spec/minReplicaCount").asInt();
        int pages = Integer.parseInt(ofGateway("winemall.connections.max"));

        var policy = manifests.the("BackendTrafficPolicy", "shop");

        var route = manifests.the("HTTPRoute", policy.at("/spec/targetRefs/0/name").asText());
        assertThat(route.at("/spec/rules/0/backendRefs/0/name").asText()).isEqualTo("gateway");
        assertThat(policy.at("/spec/circuitBreaker/" + limit).asInt())
                .isGreaterThanOrEqualTo(gateways * pages);
    }

    @Test
    void the_proxy_cuts_no_request_and_closes_idle_connections_before_the_gateway() {
        var manifests = OPERATORS.render();

        var request = manifests.the("HTTPRoute", "shop").at("/spec/rules/0/timeouts/request");
        var idle =
                manifests
                        .the("BackendTrafficPolicy", "shop")
                        .at("/spec/timeout/http/connectionIdleTimeout");

        assertThat(request.asText()).isEqualTo("0s");
        assertThat(DurationStyle.detectAndParse(idle.asText()))
                .isLessThan(DurationStyle.detectAndParse(ofGateway("server.netty.idle-timeout")));
    }

    @Test
    void other_namespaces_reach_the_gateway_only_for_the_proxy_and_for_metrics() {
        var manifests = OPERATORS.render();

        var rules = manifests.rules(manifests.service("gateway"), "Ingress").toList();

        assertThat(rules).noneMatch(rule -> rule.path("from").isEmpty());
        assertThat(rules)
                .filteredOn(rule -> rule.findValue("namespaceSelector") != null)
                .map(rule ->
                        rule.findValuesAsText("kubernetes.io/metadata.name")
                                + " on "
                                + rule.findValuesAsText("port"))
                .containsExactlyInAnyOrder(
                        "[envoy-gateway-system] on [8080]", "[monitoring] on [8088]");
    }

    /// Some implementations of the Gateway API start their proxy in the shop's namespace.
    @ParameterizedTest
    @EnumSource
    void no_policy_cuts_off_a_pod_that_is_not_ours(Installation installation) {
        var proxy = Map.of("app.kubernetes.io/name", "gateway");

        var policies = installation.render().all("NetworkPolicy");

        assertThat(policies)
                .isNotEmpty()
                .noneMatch(policy -> Labels.select(policy.at("/spec/podSelector"), proxy));
    }

    @ParameterizedTest
    @ValueSource(strings = {"storefront", "console", "payment"})
    void the_public_route_leads_to_all_pages_and_to_what_they_load(String application)
            throws IOException {
        var pages =
                new ObjectMapper()
                        .readTree(
                                Shop.read(
                                        Project.ROOT.resolve(
                                                "frontend/src/main/web/"
                                                        + application
                                                        + "/paths.json")));
        var prefixes =
                OPERATORS
                        .render()
                        .the("HTTPRoute", "shop")
                        .at("/spec/rules")
                        .findValues("path")
                        .stream()
                        .filter(match -> match.path("type").asText().equals("PathPrefix"))
                        .map(match -> match.path("value").asText())
                        .toList();

        var paths =
                Stream.concat(
                        pages.valueStream().map(JsonNode::asText),
                        Stream.of("/assets/any.js", "/api/shop", "/sitemap.xml"));

        assertThat(paths)
                .isNotEmpty()
                .allMatch(path -> prefixes.stream().anyMatch(path::startsWith));
    }

    private static String ofGateway(String setting) {
        return Checks.SHOP.service("gateway").defaults().get(setting);
    }
}
