package com.winemall.notification.email;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendingLimitCacheTest {

    private final SendingLimitCache limits = new SendingLimitCache(TestSettings.with(Map.of()));

    @Test
    void the_rate_is_14_until_the_provider_reports_its_own() {
        assertThat(limits.perSecond()).isEqualTo(14);

        limits.update(new ProviderAccount(false, 90, null, 0));

        assertThat(limits.perSecond()).isEqualTo(90);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "90, 20"})
    void a_configured_rate_never_exceeds_that_of_the_account(double ofAccount, double expected) {
        var configured = new SendingLimitCache(TestSettings.with(Map.of("per-second", "20")));

        configured.update(new ProviderAccount(false, ofAccount, null, 0));

        assertThat(configured.perSecond()).isEqualTo(expected);
    }

    @Test
    void an_account_that_was_never_read_stops_no_email() {
        limits.markUnreadable();

        assertThat(limits.sendableKinds()).contains("ANNOUNCEMENT");
    }

    @Test
    void announcements_wait_while_a_known_quota_cannot_be_read() {
        limits.update(new ProviderAccount(false, 14, 50_000L, 0));

        limits.markUnreadable();

        assertThat(limits.sendableKinds()).contains("LOGIN_LINK").doesNotContain("ANNOUNCEMENT");
    }

    @ParameterizedTest
    @CsvSource({"20000, 0", "20001, 1", "45000, 1", "45001, 2"})
    void an_announcement_gets_half_of_each_days_quota(long emails, int days) {
        limits.update(new ProviderAccount(false, 14, 50_000L, 5_000));

        assertThat(limits.waitForQuota(emails)).isEqualTo(Duration.ofDays(days));
    }
}
