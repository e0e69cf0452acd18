package com.winemall.k8s;

import static com.winemall.k8s.Terminal.block;
import static com.winemall.k8s.Terminal.line;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the README's commands for a shop with its own servers, which are pods in another namespace.
/// The nodes need the images of this version. `.ci/full cluster` runs it.
@Tag("by-name")
class OwnServersOnClusterIT {

    private static final String BACKUPS = "docs/operations/backups.md";
    private static final String OPERATIONS = "docs/operations/operations.md";
    private static final String RUNBOOK = "docs/operations/runbook.md";
    private static final String ADMINISTRATOR = "admin@example.com";

    private static final String START_SERVERS =
            """
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=server -keyout server.key -out server.crt \
              -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:false -addext \
              subjectAltName=DNS:postgres.winemall-servers,DNS:kafka-1.winemall-servers,DNS:redis.winemall-servers
            cat server.key server.crt >server.pem
            kubectl -n winemall-servers create secret generic tls --from-file=server.{key,crt,pem}
            kubectl -n winemall-servers create -f deploy/k8s/src/test/resources/cluster/servers.yaml
            for pod in postgres kafka-1 redis; do kubectl -n winemall-servers expose pod $pod; done
            kubectl -n winemall-servers wait pod --all --for condition=Ready --timeout 5m
            """;

    /// The tools of the servers run in the servers' pods, so the machine needs none of them.
    private static final String TOOLS =
            """
            psql() { kubectl -n winemall-servers exec -i postgres -- psql --username postgres "$@"; }
            kafka() { kubectl -n winemall-servers exec kafka-1 -- "/opt/kafka/bin/$1" "${@:2}"; }
            kafka-acls.sh() { kafka kafka-acls.sh "$@"; }
            kafka-configs.sh() { kafka kafka-configs.sh "$@"; }
            kafka-topics.sh() { kafka kafka-topics.sh "$@"; }
            export -f kafka kafka-acls.sh kafka-configs.sh kafka-topics.sh
            """;

    /// Enters the addresses, and the values for one broker, no providers and a small node.
    private static final String EDITOR =
            """
            edit() {
              sed -E -i.bak -e 's/,kafka-2[^,]*//' -e '/address:/s/example.com/winemall-servers/' \
                -e 's/create: false/&, replicas: 1/' "$1"
              printf 'simulators: true\\nreplicas: 1\\n' >>"$1"
            }
            EDITOR=edit
            """;

    private static final String AWAIT_RESTART =
            """
            kubectl rollout status deployment --selector app.kubernetes.io/component=service --timeout 15m
            helm test winemall --logs
            """;

    /// Uses the runbook's functions, and its port forwarding.
    private static final String CHECK_HEALTH =
            """
            status
            health readiness
            metrics winemall_outbox
            logs user-service
            curl --silent --retry 5 --retry-connrefused "$mall/api/shop"
            """;

    @TempDir private Path directory;

    @Test
    void a_shop_reaches_servers_that_demand_tls_and_logins() throws IOException {
        try (var terminal = new Terminal(directory)) {
            terminal.createNamespace(
                    "winemall-servers", "kubectl create namespace winemall-servers");
            terminal.createNamespace("winemall", block("kubectl create namespace"));
            terminal.run(START_SERVERS);

            terminal.run(block("secrets shop"));
            terminal.run(TOOLS + block("create role"));
            terminal.run(
                    TOOLS
                            + "export REPLICAS=1\n"
                            + block("setup/kafka acls")
                                    .replace("kafka-1.example.com:9093", "localhost:9092")
                                    .replace("admin.properties", "/dev/null"));
            terminal.run("REDIS_PASSWORD=only-for-tests\n" + block("$REDIS_PASSWORD"));
            var installation = terminal.run(EDITOR + block("values-own-servers.yaml"));
            assertThat(installation).contains("ok: the gateway reaches order-service");

            terminal.run(block("kubectl patch secret").replace("sk_…", "sk_test_1"));
            assertThat(terminal.run(AWAIT_RESTART))
                    .contains("ok: the gateway reaches order-service");
            var key = "kubectl exec deployment/order-service -- printenv";
            assertThat(terminal.run(key + " WINEMALL_PAYMENTS_STRIPE_SECRETKEY"))
                    .isEqualTo("sk_test_1");

            terminal.run(line("create secret tls").replace("shop.", "server."));
            operate(terminal);
        }
    }

    /// Runs the commands of the operators' guide and of the runbook that need no operator.
    private static void operate(Terminal terminal) throws IOException {
        var setup = block(RUNBOOK, "kubectl port-forward") + block(RUNBOOK, "login()") + TOOLS;
        var recovery =
                block(RUNBOOK, "recover_administrator").replace("<email address>", ADMINISTRATOR);
        assertThat(terminal.run(setup + CHECK_HEALTH + recovery))
                .containsPattern("notification-service .*\"UP\"")
                .contains("order-service winemall_outbox", "[pod/user-service-", "/reset?token=")
                .contains("\"currency\"");

        terminal.run(withoutKeda(block(BACKUPS, "--replicas=0")));
        // The pods do not exist now, so a small node need not restart them.
        terminal.run(block(OPERATIONS, "kubectl rollout restart"));
        terminal.run(withoutKeda(block(BACKUPS, "--reuse-values")));

        assertThat(terminal.run(AWAIT_RESTART)).contains("ok: the gateway reaches order-service");
    }

    private static String withoutKeda(String commands) {
        return commands.replaceAll("(?m)^.*(scaledobjects|--replicas=2).*\n", "");
    }
}
