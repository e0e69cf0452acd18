package com.winemall.wholeshop;

import static com.winemall.wholeshop.ObservabilityIT.buy;
import static com.winemall.wholeshop.ObservabilityIT.randomHex;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The logs of services in processes of their own, which write JSON as they do in containers.
@Tag("nightly")
class LogsIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void log_lines_about_an_order_have_its_id_and_its_trace_id() {
        var trace = randomHex(16);
        var order = buy(MALL, Map.of("traceparent", "00-" + trace + "-" + randomHex(8) + "-01"));

        for (var service : List.of("order-service", "order-orchestrator")) {
            var lines = linesAbout(order, service);
            assertThat(lines).isNotEmpty();
            assertThat(lines)
                    .allSatisfy(line -> {
                        assertThat(line.path("orderId").asString()).isEqualTo(order);
                        assertThat(line.path("service").path("name").asString()).isEqualTo(service);
                    });
            assertThat(lines)
                    .anySatisfy(
                            line -> assertThat(line.path("traceId").asString()).isEqualTo(trace));
        }
        for (var service : MALL.components().services()) {
            assertThat(linesAbout(order, service.name()))
                    .as(service.name())
                    .allSatisfy(
                            line -> assertThat(line.path("orderId").asString()).isEqualTo(order));
        }
    }

    private List<JsonNode> linesAbout(String order, String service) {
        try (var lines = Files.lines(MALL.home().log(service))) {
            return lines.filter(line -> line.contains(order)).map(JSON::readTree).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
