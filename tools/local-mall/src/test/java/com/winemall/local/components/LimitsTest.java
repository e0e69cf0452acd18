package com.winemall.local.components;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LimitsTest {

    @Test
    void by_default_the_mall_lifts_only_limits_per_address() throws IOException {
        assertThat(Settings.DEFAULT.limits().profiles).isEqualTo("local,shared-address");

        for (var service : servicesWith("shared-address").toList()) {
            assertThat(Files.readAllLines(fileOf(service, "shared-address")))
                    .filteredOn(line -> line.contains(": "))
                    .allMatch(line -> line.matches(".*(address|address-max|quotas\\.shares): .*"));
        }
    }

    @Test
    void a_demo_restarts_each_service_whose_limits_it_changes() {
        assertThat(
                        Stream.of("shared-address", "wide-limits")
                                .flatMap(LimitsTest::servicesWith)
                                .distinct())
                .containsExactlyInAnyOrderElementsOf(Limits.SERVICES);
    }

    private static Stream<String> servicesWith(String profile) {
        return Stream.of(MallService.values())
                .map(it -> it.id)
                .filter(it -> Files.exists(fileOf(it, profile)));
    }

    private static Path fileOf(String service, String profile) {
        return Path.of("../..", service, "src/main/resources/application-" + profile + ".yaml");
    }
}
