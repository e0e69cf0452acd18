package com.winemall.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.routing.ErrorRateJob.ErrorRate;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorRateJobTest {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ErrorRate errorRate = new ErrorRate(meters);

    @ParameterizedTest
    @CsvSource({
        "/api/orders, 500, false,   2, true",
        "/api/orders, 500, false,   1, false",
        "/api/orders, 404, false, 100, false",
        "/api/orders, 503, true,  100, false",
        "/api/uptime, 503, false, 100, false"
    })
    void the_rate_is_high_if_over_one_percent_of_the_admitted_requests_fail(
            String uri, String status, String backpressure, int count, boolean isHigh) {
        respond("/api/orders", "200", "false", 100);
        respond("none", "429", "true", 1_000);
        respond(uri, status, backpressure, count);

        assertThat(errorRate.sampleIsHigh()).isEqualTo(isHigh);
    }

    @Test
    void an_error_in_an_idle_shop_counts_for_one_minute() {
        assertThat(errorRate.sampleIsHigh()).isFalse();

        respond("/api/orders", "500", "false", 1);

        assertThat(Stream.generate(errorRate::sampleIsHigh).limit(5).toList())
                .containsExactly(true, true, true, true, false);
    }

    private void respond(String uri, String status, String backpressure, int count) {
        var timer =
                meters.timer(
                        "http.server.requests",
                        "uri",
                        uri,
                        "status",
                        status,
                        "backpressure",
                        backpressure);
        for (int i = 0; i < count; i++) {
            timer.record(Duration.ofMillis(1));
        }
    }
}
