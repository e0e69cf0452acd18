package com.winemall.order.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.web.ProblemException;
import com.winemall.test.ScriptedServer;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.client.RestClient;

class BackupClientTest {

    private static final String LOOKUP = "GET /lookups/backups/off-site-missing";

    @AutoClose private final ScriptedServer orchestrator = new ScriptedServer();

    @ParameterizedTest
    @CsvSource({
        "true,  false, true,  true",
        "true,  false, false, false",
        "true,  true,  true,  false",
        "false, false, true,  false"
    })
    void only_a_live_shop_on_a_single_server_needs_an_off_site_copy(
            boolean monitored, boolean trial, String isMissing, boolean lacksCopy) {
        orchestrator.respond(LOOKUP, 200, isMissing);

        assertThat(client(monitored, trial).lacksOffSiteCopy()).isEqualTo(lacksCopy);
    }

    @Test
    void an_outage_does_not_count_as_a_copy() {
        orchestrator.respond(LOOKUP, 500, "{}");

        assertThatThrownBy(client(true, false)::lacksOffSiteCopy)
                .isInstanceOf(ProblemException.class);
    }

    private BackupClient client(boolean monitored, boolean trial) {
        return new BackupClient(
                new ServiceClientFactory(
                        _ -> Instances.valueOf(orchestrator.url()), "key", RestClient.builder()),
                new BackupSettings(monitored, Duration.ofMinutes(10), false),
                new TrialMode(trial));
    }
}
