package com.winemall.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class CapacityTest {

    /// Left for the cluster's own pods, such as its DNS server.
    private static final int RESERVED_MILLICORES = 200;

    @ParameterizedTest
    @EnumSource(names = {"TRIAL", "OWN_SERVERS"})
    void an_upgrade_fits_a_node_of_two_cpus(Installation installation) {
        assertThat(Capacity.millicoresInUpgrade(installation.render()))
                .isPositive()
                .isLessThanOrEqualTo(2000 - RESERVED_MILLICORES);
    }

    /// On a small node all pods start at once, each with a small share of the CPUs.
    @ParameterizedTest
    @EnumSource
    void every_container_has_ten_minutes_to_start(Installation installation) {
        var lasting =
                installation
                        .render()
                        .workloads()
                        .filter(it -> !it.pod().path("restartPolicy").asText().equals("Never"));

        assertThat(lasting)
                .isNotEmpty()
                .allSatisfy(workload ->
                        assertThat(workload.containers().map(CapacityTest::secondsToStart))
                                .allMatch(seconds -> seconds >= 600));
    }

    private static int secondsToStart(JsonNode container) {
        var probe = container.path("startupProbe");
        // A script waits by itself, while another probe fails at once if nothing listens.
        var attempt =
                probe.at("/exec/command/0").asText().equals("bash")
                        ? "timeoutSeconds"
                        : "periodSeconds";
        return probe.path(attempt).asInt() * probe.path("failureThreshold").asInt();
    }
}
