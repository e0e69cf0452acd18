package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.bench.Sale;
import com.winemall.local.bench.SaleBench;
import com.winemall.local.bench.Visitors;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Thousands of open pages on two gateways and two instances of order-service. One gateway is
/// killed ten seconds before the start. Two cores carry these nine processes and 2,000 pages; on a
/// larger machine, try `-Dmall.buyers=10000`.
@Tag("nightly")
@Tag("load")
class GatewayCrashUnderLoadIT {

    private static final int BUYERS = Integer.getInteger("mall.buyers", 2_000);

    private static final Duration KILLED_BEFORE = Duration.ofSeconds(10);

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void the_clients_of_a_killed_gateway_reconnect_and_all_get_a_response(@TempDir Path directory)
            throws Exception {
        var gateways = MALL.components().instances("gateway", 2);
        MALL.scaling().scale("order-service", 2);
        MALL.starter().start(gateways);
        var addresses =
                gateways.stream()
                        .map(it -> URI.create("http://127.0.0.1:" + it.ports().getFirst()))
                        .toList();
        var bench = new SaleBench(MALL.components(), addresses, MALL.client(), MALL.admin(), OUT);
        try {
            var plan = bench.plan(Sale.Kind.RELEASE, 1, false, Visitors.returning(BUYERS));
            long untilKill =
                    Duration.between(Instant.now(), plan.sale().start().minus(KILLED_BEFORE))
                            .toMillis();
            var killed =
                    CompletableFuture.runAsync(
                            gateways.getLast()::kill,
                            CompletableFuture.delayedExecutor(untilKill, TimeUnit.MILLISECONDS));

            assertThat(bench.run(plan, false))
                    .as("all pages got a response, and the winners paid")
                    .isTrue();

            assertThat(killed).isCompleted();
            assertThat(verification(plan.sale().id(), directory))
                    .contains(plan.sale().units() + " admitted");
            MALL.assertAuditHolds();
        } finally {
            gateways.getLast().kill();
            MALL.scaling().scale("order-service", MallExtension.INSTANCES);
        }
    }

    /// Closes the sale, and runs the published verifier on its admission log.
    private static String verification(String sale, Path directory) throws IOException {
        var path = "/api/sales/" + sale;
        MALL.client().post(path + "/close", MALL.admin(), Map.of()).expect(200);
        var log =
                eventually()
                        .until(
                                () -> MALL.client().get(path + "/admissions", null).expect(200),
                                Objects::nonNull);
        var file = Files.writeString(directory.resolve("admissions.ndjson"), log.body().asString());
        return new InstalledProgram(Path.of(System.getProperty("java.home"), "bin", "java"))
                .run("../../docs/reference/VerifyAdmissions.java", sale, file.toString());
    }
}
