package com.winemall.k8s;

import static com.winemall.k8s.Terminal.block;
import static com.winemall.k8s.Terminal.line;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the README's commands for a trial and for upgrades. The nodes need the images of the
/// previous release and of this version. `.ci/full cluster` runs it.
@Tag("by-name")
class TrialOnClusterIT {

    private static final Path PREVIOUS = Project.ROOT.resolve("target/previous-release");
    private static final String MIGRATIONS = " --selector app.kubernetes.io/component=migration";
    private static final String CUSTOMER =
            Project.K8S.resolve("src/test/resources/cluster/customer").toString();

    private static final List<String> REPLICATED = List.of("order-service", "order-orchestrator");

    private static final String REPLICAS =
            REPLICATED.stream().map(" --set services.%s.replicas=2"::formatted).collect(joining());

    private static final String VALUES = "echo 'trial: true' >shop.yaml\n";

    @TempDir private Path directory;

    private Terminal terminal;

    @Test
    void the_previous_release_is_upgraded_with_a_stop() throws IOException {
        assumeTrue(
                Files.exists(PREVIOUS.resolve("built")),
                "Run testing/release/build-previous first");
        var previous = version(PREVIOUS);
        var present = version(Project.ROOT);
        var install = block("--set trial=true").replace("trial=true", "trial=true" + REPLICAS);
        var upgrade =
                block("kubectl delete deployment")
                        .replaceAll("tag=\\S+", "tag=" + present + REPLICAS);
        terminal = new Terminal(directory);
        try (var _ = terminal) {
            terminal.createNamespace("winemall", block("kubectl create namespace"));
            terminal.checkOut(PREVIOUS);
            terminal.run(install + block("wines.json"));
            assertThat(servicesOf(previous)).containsExactlyInAnyOrderElementsOf(pods());
            var wines = terminal.run("jq length tools/local-mall/src/main/resources/wines.json");
            startCustomer(previous);
            var earlierOrders = stopCustomer();
            terminal.run("kubectl delete pod/customer configmap/customer");

            terminal.checkOut(Project.ROOT);
            terminal.run(VALUES + upgrade);
            assertThat(servicesOf(present)).containsExactlyInAnyOrderElementsOf(pods());
            startCustomer(present);
            assertShopSells(wines);

            var jobs = "kubectl get job --output 'jsonpath={.items[*].metadata.uid}'" + MIGRATIONS;
            var firstJobs = terminal.run(jobs).split(" ");
            terminal.run(block("kubectl delete job") + upgrade.lines().toList().getLast());
            assertThat(terminal.run(jobs).split(" "))
                    .hasSameSizeAs(firstJobs)
                    .doesNotContain(firstJobs);

            var orders = earlierOrders + stopCustomer();
            eventually().untilAsserted(() -> assertThat(paidOrders()).isEqualTo(orders));
            assertAuditHolds();

            terminal.run(block("helm uninstall"));
            var remains = "kubectl get pvc,secret,deployment,statefulset,job --output name";
            eventually().untilAsserted(() -> assertThat(terminal.run(remains)).isEmpty());
        }
    }

    private void assertShopSells(String wines) throws IOException {
        terminal.run("helm test winemall --logs");
        awaitAnotherOrder();
        assertThat(query("/api/products", ".page.totalElements")).isEqualTo(wines);
        assertThat(query("/api/dead-letters", ".content + .unavailable")).isEqualTo("[]");
        assertAuditHolds();
    }

    private void assertAuditHolds() throws IOException {
        var verdicts = "[.. | .holds? | booleans] | unique";
        assertThat(query("/api/audit", verdicts)).isEqualTo("[true]");
    }

    private int paidOrders() throws IOException {
        return Integer.parseInt(
                query("/api/orders?scope=all&status=PREPARING", ".page.totalElements"));
    }

    /// Logs in with the README's commands, and applies a filter of jq to the response.
    private String query(String path, String filter) throws IOException {
        var samples = block("wines.json");
        terminal.run(
                line("port-forward service/gateway")
                        + line("password=$(kubectl")
                        + samples.substring(0, samples.indexOf("jq -c"))
                        + """
                        curl -fsS -H "Authorization: Bearer $token" 'localhost:8080%s' >response.json
                        """
                                .formatted(path));
        return terminal.run("jq -c '%s' response.json".formatted(filter));
    }

    /// Returns the service of each pod that has this version.
    private List<String> servicesOf(String version) throws IOException {
        return terminal.run(
                        """
                        kubectl get pods --selector app.kubernetes.io/component=service --no-headers \
                          --output 'custom-columns=:spec.containers[0].image'
                        """)
                .lines()
                .filter(image -> image.endsWith(":" + version))
                .map(image -> image.replaceAll(".*/|:.*", ""))
                .toList();
    }

    private void startCustomer(String version) throws IOException {
        terminal.run(
                """
                kubectl create configmap customer --from-file 'customer.sh=%1$s.sh'
                sed s/VERSION/%2$s/ '%1$s.yaml' | kubectl create -f -
                kubectl wait pod/customer --for condition=Ready --timeout 2m
                """
                        .formatted(CUSTOMER, version));
        awaitAnotherOrder();
    }

    private void awaitAnotherOrder() throws IOException {
        var before = customersOrders();
        eventually().until(() -> customersOrders() > before);
    }

    /// Returns the number of paid orders.
    private int stopCustomer() throws IOException {
        terminal.run(
                """
                kubectl exec customer -- touch /tmp/stop
                kubectl wait pod/customer --for 'jsonpath={.status.phase}=Succeeded' --timeout 2m
                kubectl logs customer --tail 1
                """);
        return customersOrders();
    }

    /// Fails if a request of the customer has failed.
    private int customersOrders() throws IOException {
        terminal.run("kubectl logs customer >customer.log");
        var lines = Files.readAllLines(directory.resolve("customer.log"));
        assertThat(lines).filteredOn(it -> !it.matches("paid .*|\\d+ requests")).isEmpty();
        return (int) lines.stream().filter(it -> it.startsWith("paid ")).count();
    }

    private static ConditionFactory eventually() {
        return await().pollInSameThread().pollInterval(ofSeconds(2)).atMost(ofMinutes(3));
    }

    private static List<String> pods() {
        var lines = Shop.read(Project.ROOT.resolve("deploy/order-of-updates.txt")).lines();
        return lines.filter(it -> it.matches("[a-z-]+"))
                .flatMap(it -> REPLICATED.contains(it) ? Stream.of(it, it) : Stream.of(it))
                .toList();
    }

    private static String version(Path root) {
        return Programs.output(List.of(root.resolve("tools/version").toString())).strip();
    }
}
