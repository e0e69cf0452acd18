package com.winemall.simulators.beacon;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.simulators.TestSimulator;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BeaconSimulatorTest {

    private static TestSimulator simulator;

    @BeforeAll
    static void start(@TempDir Path data) {
        simulator = TestSimulator.start("beacon", data);
    }

    @AfterAll
    static void stop() {
        simulator.close();
    }

    @Test
    void the_local_mall_knows_the_chain() {
        var chain = get("/info").body();

        assertThat(Path.of("../../order-service/src/main/resources/application-local.yaml"))
                .content()
                .contains(
                        chain.required("hash").asString(), chain.required("public_key").asString());
    }

    /// The frontend's tests verify the same signature with drand's own client.
    @Test
    void a_round_is_signed_as_drand_signs_it() {
        assertThat(get("/public/777").body().path("signature").asString())
                .isEqualTo(
                        "8f93f86a57568aac12e0e42eaeec846474dcffc0afd538a180096c70a4845925243408d59b7a0b9b94f578fce5a6e306");
    }

    @Test
    void a_round_is_not_published_before_its_time() {
        long latest = get("/public/latest").body().path("round").asLong();

        assertThat(get("/public/" + latest).status()).isEqualTo(200);
        assertThat(get("/public/" + (latest + 100)).status()).isEqualTo(425);
    }

    @Test
    void no_round_is_published_while_the_beacon_is_down() {
        simulator.call("PUT", "/behaviour", "{\"down\":true}");
        int whileDown = get("/public/777").status();
        simulator.call("PUT", "/behaviour", "{\"down\":false}");

        assertThat(whileDown).isEqualTo(503);
        assertThat(get("/public/777").status()).isEqualTo(200);
    }

    private static TestSimulator.Reply get(String path) {
        return simulator.call("GET", "/" + Chain.HASH + path);
    }
}
