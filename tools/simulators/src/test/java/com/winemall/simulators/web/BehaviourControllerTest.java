package com.winemall.simulators.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.simulators.TestSimulator;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BehaviourControllerTest {

    private static final String PROMPT =
            "{\"delay\":\"PT0S\",\"failureRate\":0.0,\"down\":false,\"throttle\":false,\"failNext\":0,\"chargeAtOnce\":false}";

    @TempDir private static Path data;
    private static TestSimulator simulator;

    @BeforeAll
    static void start() {
        simulator = TestSimulator.start("payments", data);
    }

    @AfterAll
    static void stop() {
        simulator.close();
    }

    @Test
    void the_provider_is_prompt_and_reliable_to_begin_with() {
        assertThat(simulator.call("GET", "/behaviour").http().body()).isEqualTo(PROMPT);
    }

    @Test
    void a_change_keeps_the_fields_that_it_does_not_name() {
        simulator.call("PUT", "/behaviour", "{\"delay\":\"PT0.2S\",\"failureRate\":0.3}");

        var changed = simulator.call("PUT", "/behaviour", "{\"down\":true}");

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.http().body())
                .isEqualTo(
                        "{\"delay\":\"PT0.2S\",\"failureRate\":0.3,\"down\":true,\"throttle\":false,\"failNext\":0,\"chargeAtOnce\":false}")
                .isEqualTo(simulator.call("GET", "/behaviour").http().body());
        simulator.reset();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"delay\":\"soon\"}",
                "{\"delay\":\"-PT1S\"}",
                "{\"delay\":\"PT1H\"}",
                "{\"failNext\":-1}",
                "{\"failureRate\":1.5}",
                "{\"failureRate\":-0.1}",
                "{\"failureRate\":\"NaN\"}",
                "{\"down\":\"yes\"}",
                "{\"failurerate\":0.5}",
                "[]",
                "null",
                "",
            })
    void an_invalid_change_is_rejected(String change) {
        var response = simulator.call("PUT", "/behaviour", change);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("INVALID_REQUEST");
        assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(response.body().path("type").asString()).isEqualTo("about:blank");
        assertThat(simulator.call("GET", "/behaviour").http().body()).isEqualTo(PROMPT);
    }
}
