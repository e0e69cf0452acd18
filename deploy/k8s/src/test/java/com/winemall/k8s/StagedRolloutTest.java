package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `setup/staged-rollout` with a kubectl and a Helm that only print their arguments.
class StagedRolloutTest {

    private static final String RESUME = "kubectl rollout resume deployment/";

    @TempDir private Path programs;

    @Test
    void an_upgrade_replaces_order_service_and_the_gateway_last() throws IOException {
        assertThat(replacedBy("upgrade")).endsWith("order-service", "gateway");
    }

    @Test
    void a_rollback_takes_the_reverse_order() throws IOException {
        assertThat(replacedBy("rollback")).isEqualTo(replacedBy("upgrade").reversed());
    }

    @Test
    void each_service_of_the_chart_is_replaced() throws IOException {
        var services =
                Installation.OWN_SERVERS.render().services().stream().map(Workload::name).toList();

        assertThat(replacedBy("upgrade")).containsExactlyInAnyOrderElementsOf(services);
    }

    private List<String> replacedBy(String command) throws IOException {
        for (var name : List.of("kubectl", "helm")) {
            var file = Files.writeString(programs.resolve(name), "#!/bin/sh\necho " + name + " $*");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }
        var path = "PATH=" + programs + ":" + System.getenv("PATH");
        return Programs.output(List.of("env", path, "setup/staged-rollout", "helm", command))
                .lines()
                .filter(line -> line.startsWith(RESUME))
                .map(line -> line.substring(RESUME.length()))
                .toList();
    }
}
