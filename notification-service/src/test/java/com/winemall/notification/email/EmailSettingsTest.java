package com.winemall.notification.email;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class EmailSettingsTest {

    @Test
    void a_lease_is_longer_than_a_call() {
        assertThatThrownBy(() -> TestSettings.with(Map.of("lease", "19s", "send-timeout", "10s")))
                .hasRootCauseMessage(
                        "winemall.email.lease has to be at least twice winemall.email.send-timeout");
    }
}
