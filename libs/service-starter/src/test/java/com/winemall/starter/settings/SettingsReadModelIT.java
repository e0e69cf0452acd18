package com.winemall.starter.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestTopic;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

@ServiceTest
record SettingsReadModelIT(SettingsReadModel readModel, JdbcClient jdbc, Environment environment) {

    @Test
    void the_newest_published_version_is_in_force_and_survives_a_restart() {
        try (var topic = TestTopic.open(Topics.ORDER_SETTINGS)) {
            topic.send(SettingsChanged.of(1, "no document"));
            topic.send(named(3, "Cave"));
        }
        await().atMost(Duration.ofSeconds(20)).until(() -> readModel.get().version() == 3);
        readModel.store(named(2, "Late").document());

        var restarted = new SettingsReadModel(jdbc, environment);
        restarted.start();

        assertThat(restarted.get()).isEqualTo(readModel.get());
        assertThat(restarted.get().branding().name()).isEqualTo("Cave");
        assertThat(restarted.documentAfter(2)).get().asString().contains("addedLater");
        assertThat(restarted.documentAfter(3)).isEmpty();
    }

    private static SettingsChanged named(long version, String name) {
        return SettingsChanged.of(
                version,
                """
                {"version":%d,"branding":{"name":"%s","addedLater":true}}
                """
                        .formatted(version, name));
    }
}
