package com.winemall.notification.sending;

import static com.winemall.notification.email.SomeEmails.emailTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.ProviderAccount;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.SendResult;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Sending follows the rate and the daily quota of the account at the provider.
@NeedsBackends
class SendingLimitsIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final EmailSettings settings = TestSettings.with(Map.of());
    private final SendingLimitCache limits = new SendingLimitCache(settings);
    private final EmailClaimRepository claims = TestSender.claims(database, settings, limits);

    @Test
    void a_sandbox_gets_one_email_a_second() {
        limits.update(new ProviderAccount(true, 1, 200L, 0));
        database.write(emails(10));

        assertThat(claims.claim(10)).hasSize(1);
    }

    @Test
    void an_announcement_leaves_half_of_the_daily_quota_to_other_emails() {
        limits.update(new ProviderAccount(false, 1_000, 100L, 45));
        database.write(emails(20));
        database.jdbc.sql("update email set kind = 'ANNOUNCEMENT'").update();
        database.jdbc.sql("update customer set marketing_consent_at = now()").update();
        assertThat(claims.claim(5)).hasSize(5);

        database.write(emails(1));

        assertThat(claims.claim(5))
                .extracting(ClaimedEmail::kind)
                .containsExactly(EmailKind.PAYMENT_REQUEST);
        limits.update(new ProviderAccount(false, 1_000, 100L, 0));
        assertThat(claims.claim(50)).hasSize(15);
    }

    @Test
    void with_smtp_the_emails_of_the_last_24_hours_count_against_the_configured_quota() {
        var fast = TestSettings.with(Map.of("per-second", "1000"));
        var counted = new SendingLimitCache(fast);
        var claims = TestSender.claims(database, fast, counted);
        writeSent(TestEmailGateway.DAILY_QUOTA, Duration.ofHours(25));
        writeSent(TestEmailGateway.DAILY_QUOTA / 2 - 3, Duration.ofHours(23));
        database.write(emails(5));
        database.jdbc
                .sql("update email set kind = 'ANNOUNCEMENT' where status = 'PENDING'")
                .update();
        database.jdbc.sql("update customer set marketing_consent_at = now()").update();

        new ProviderAccountJob(
                        new TestEmailGateway(),
                        counted,
                        database.queries,
                        new SimpleMeterRegistry())
                .read();

        assertThat(claims.claim(3)).hasSize(3);
        database.write(emails(1));
        assertThat(claims.claim(5))
                .extracting(ClaimedEmail::kind)
                .containsExactly(EmailKind.PAYMENT_REQUEST);
        assertThat(counted.status()).isNull();
    }

    private void writeSent(int count, Duration ago) {
        database.write(emails(count));
        database.markSent(TestClock.now().minus(ago));
    }

    @Test
    void an_email_that_waits_for_quota_keeps_its_retries() {
        var email = emails(1).getFirst();
        database.write(List.of(email));
        var gateway = new TestEmailGateway();
        // The sender gives up after four attempts.
        gateway.respondWith(_ ->
                switch (gateway.received().size()) {
                    case 1, 2, 3, 4, 5, 6 -> new SendResult.Held("quota");
                    case 7 -> new SendResult.Postponed("throttled");
                    default -> new SendResult.Sent("a");
                });

        try (var _ = TestSender.start(database, gateway, settings)) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }

        assertThat(gateway.received()).hasSize(8);
    }

    private List<Email> emails(int count) {
        return Stream.generate(() -> emailTo(database.customer("en"))).limit(count).toList();
    }
}
