package com.winemall.notification.sending;

import static com.winemall.notification.email.SomeEmails.emailTo;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.OpenTransaction;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.SendResult;
import com.winemall.notification.sending.EmailClaimRepository.Attempt;
import com.winemall.notification.sending.TestEmailGateway.Received;
import com.winemall.notification.template.TestEmails;
import com.winemall.starter.web.Paging;
import com.winemall.test.LockWaits;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.TransientDataAccessResourceException;

@NeedsBackends
class EmailDeliveryJobIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final TestEmailGateway gateway = new TestEmailGateway();

    @Test
    void claimed_emails_get_slots_at_the_configured_rate_whichever_instance_claims_them() {
        var settings = settings(Map.of("per-second", "50"));
        database.write(emails(100));

        long start = System.nanoTime();
        var first = claim(settings, 15);
        var second = claim(settings, 100);
        var third = claim(settings, 100);
        long tookMillis = Duration.ofNanos(System.nanoTime() - start).toMillis();

        assertThat(first)
                .extracting(email -> email.sendIn().toMillis())
                .isEqualTo(IntStream.range(0, 15).mapToObj(i -> i * 20L).toList());
        // What is left of the next 500 ms; the clock goes on between the claims.
        assertThat(second).hasSizeBetween(9, 25);
        assertThat(second.getFirst().sendIn()).isBetween(Duration.ZERO, Duration.ofMillis(300));
        assertThat(first.size() + second.size() + third.size())
                .isLessThanOrEqualTo((int) ((500 + tookMillis) / 20) + 2);
    }

    @Test
    void the_first_claim_gets_all_slots_of_the_next_half_second() {
        database.write(emails(60));

        assertThat(claim(settings(Map.of("per-second", "100")), 100)).hasSize(50);
        assertThat(database.count(EmailStatus.SENDING)).isEqualTo(50);
    }

    @Test
    void the_slots_of_a_claim_last_until_the_next_claim() {
        database.write(emails(3));

        assertThat(claim(settings(Map.of("per-second", "3")), 3))
                .extracting(email -> email.sendIn().toMillis())
                .containsExactly(0L, 333L);
    }

    @Test
    void a_slot_that_is_longer_than_half_a_second_is_assigned_once() {
        var settings = settings(Map.of("per-second", "0.1"));
        database.write(emails(3));

        assertThat(claim(settings, 3)).hasSize(1);
        assertThat(claim(settings, 3)).isEmpty();
    }

    @Test
    @Tag("nightly")
    void no_email_is_sent_earlier_than_the_configured_rate_allows() {
        database.write(emails(100));
        long start = System.nanoTime();

        try (var _ = TestSender.start(database, gateway, settings(Map.of("per-second", "50")))) {
            await().until(() -> database.count(EmailStatus.SENT) == 100);
        }

        var times = gateway.received().stream().mapToLong(Received::nanoTime).sorted().toArray();
        // Slots are 20 ms apart, and unused ones are not saved up for a burst.
        for (int i = 0; i < times.length; i++) {
            assertThat(Duration.ofNanos(times[i] - start))
                    .isGreaterThan(Duration.ofMillis(20L * (i - 1)));
        }
    }

    @Test
    void instances_at_the_same_table_never_send_one_email_twice() {
        var settings = settings(Map.of("per-second", "10000"));
        var other = new TestEmailGateway();
        database.write(emails(500));
        // One instance cannot hold all emails at once, so the other one gets some even if it starts
        // late.
        var gate = new CountDownLatch(1);
        for (var each : List.of(gateway, other)) {
            each.respondWith(_ -> {
                open(gate);
                return new SendResult.Sent("a");
            });
        }

        try (var _ = TestSender.start(database, gateway, settings);
                var _ = TestSender.start(database, other, settings)) {
            await().until(() -> !gateway.received().isEmpty() && !other.received().isEmpty());
            gate.countDown();
            await().until(() -> database.count(EmailStatus.SENT) == 500);
        }

        assertThat(timesSent(gateway, other))
                .hasSize(500)
                .allSatisfy((_, count) -> assertThat(count).isOne());
        assertThat(database.count("sent_count > 1")).isZero();
    }

    @Test
    void an_email_whose_instance_crashed_before_the_call_is_sent_when_its_lease_ends() {
        var settings = settings(Map.of());
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        claim(settings, 1);

        try (var sender = TestSender.start(database, gateway, settings)) {
            await().during(Duration.ofMillis(300)).until(() -> gateway.received().isEmpty());
            endLeases();
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);

            assertThat(sender.count("attempts.in.doubt")).isZero();
        }

        assertThat(gateway.received()).hasSize(1);
        assertThat(database.summary(email).attempts()).isEqualTo(2);
    }

    @Test
    void an_email_that_bounces_at_once_has_failed_and_its_address_is_reported() {
        var customer = database.customer("ko");
        var email = emailTo(customer);
        database.write(List.of(email));
        gateway.respondWith(_ -> new SendResult.Bounced("550 5.1.1 User unknown"));

        try (var sender = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> database.summary(email).status() == EmailStatus.FAILED);

            assertThat(sender.bounced).containsExactly(customer + "@example.com");
        }
        assertThat(database.summary(email).lastError()).isEqualTo("550 5.1.1 User unknown");
        assertThat(gateway.received()).hasSize(1);
    }

    @Test
    void an_email_that_bounces_because_of_the_shops_server_waits_and_is_sent_later() {
        var email = emailTo(database.customer("ko"));
        // The sender gives up after four attempts.
        gateway.respondWith(_ ->
                gateway.received().size() <= 5
                        ? new SendResult.Bounced("550 No")
                        : new SendResult.Sent("a"));

        try (var sender = TestSender.start(database, gateway, settings(Map.of()))) {
            sender.isOutage = true;
            database.write(List.of(email));
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }
        assertThat(database.summary(email).lastError())
                .isEqualTo("several domains bounce in a row: 550 No");
    }

    @Test
    void a_payment_request_whose_instance_crashed_during_the_call_is_sent_again() {
        var settings = settings(Map.of());
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        gateway.respondWith(_ -> {
            if (gateway.received().size() == 1) {
                throw new Killed();
            }
            return new SendResult.Sent("a");
        });

        try (var sender = TestSender.start(database, gateway, settings)) {
            await().dontCatchUncaughtExceptions().until(() -> gateway.received().size() == 1);
            endLeases();
            await().dontCatchUncaughtExceptions()
                    .until(() -> database.summary(email).status() == EmailStatus.SENT);

            assertThat(sender.count("attempts.in.doubt")).isEqualTo(1);
        }

        assertThat(gateway.received()).hasSize(2);
        assertThat(database.summary(email).lastError())
                .matches(
                        "the sending instance crashed during the call to the provider at"
                                + " 20\\d\\d-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
    }

    @Test
    void an_email_whose_response_was_lost_twice_is_sent_again_only_on_request() {
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        gateway.respondWith(_ -> new SendResult.InDoubt("no response"));

        try (var sender = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> sender.count("attempts.in.doubt") == 2);
            await().during(Duration.ofMillis(300)).until(() -> gateway.received().size() == 2);
            assertThat(database.summary(email).status()).isEqualTo(EmailStatus.IN_DOUBT);
            assertThat(database.summary(email).lastError()).isEqualTo("no response");

            gateway.respondWith(_ -> new SendResult.Sent("a"));
            assertThat(resend(email)).isTrue();
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }

        assertThat(gateway.received()).hasSize(3);
        assertThat(database.count("submitted_at is not null")).isZero();
        assertThat(
                        database.jdbc
                                .sql(
                                        "select previous_status from email_resend where email_id = :id")
                                .param("id", email.id().value())
                                .query(String.class)
                                .list())
                .containsExactly("IN_DOUBT", "IN_DOUBT");
    }

    @Test
    void a_slow_instance_still_stores_the_result_of_an_email_in_doubt() {
        var settings = settings(Map.of());
        var emails = TestSender.claims(database, settings);
        var email = emailTo(database.customer("ko"));
        var unwanted = emailTo(database.customer("ko"));
        database.write(List.of(email, unwanted));
        var late = claim(settings, 2);
        assertThat(emails.startSending(late)).containsExactlyInAnyOrder(email.id(), unwanted.id());
        endLeases();

        assertThat(claim(settings, 2)).isEmpty();
        assertThat(emails.findInDoubt())
                .extracting(EmailClaimRepository.InDoubt::id)
                .containsExactlyInAnyOrder(email.id(), unwanted.id());

        assertThat(resend(unwanted)).isTrue();
        assertThat(emails.finish(late.stream().map(EmailDeliveryJobIT::sent).toList()))
                .containsExactly(email.id());
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.SENT);
        assertThat(database.summary(unwanted).status()).isEqualTo(EmailStatus.PENDING);
    }

    @Test
    void ses_is_not_called_if_the_start_of_the_call_cannot_be_stored() {
        var settings = settings(Map.of());
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        var outages = new AtomicInteger(1);
        var emails =
                new EmailClaimRepository(
                        database.statements,
                        settings,
                        new SendingLimitCache(settings),
                        () -> TestSettings.KOREAN_SHOP,
                        TestClock.RUNNING) {
                    @Override
                    Set<EmailId> startSending(List<ClaimedEmail> claimed) {
                        failWhile(outages);
                        return super.startSending(claimed);
                    }
                };

        try (var sender = TestSender.start(database, emails, gateway, settings)) {
            await().until(() -> outages.get() == 0);
            await().during(Duration.ofMillis(300)).until(() -> gateway.received().isEmpty());
            endLeases();
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);

            assertThat(sender.count("attempts.in.doubt")).isZero();
        }

        assertThat(gateway.received()).hasSize(1);
        assertThat(database.summary(email).attempts()).isEqualTo(2);
    }

    @Test
    void an_instance_does_not_send_an_email_that_another_one_has_claimed() {
        var settings = settings(Map.of());
        var emails = TestSender.claims(database, settings);
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        var late = claim(settings, 1);
        endLeases();
        var next = claim(settings, 1);

        assertThat(emails.startSending(late)).isEmpty();
        assertThat(database.count("submitted_at is not null")).isZero();
        assertThat(emails.startSending(next)).containsExactly(email.id());
    }

    @Test
    void a_call_does_not_start_when_its_lease_may_end_before_it() {
        var settings = settings(Map.of("lease", "20s", "send-timeout", "10s"));
        database.write(emails(1));
        var claimed = claim(settings, 1);
        database.jdbc.sql("update email set due_at = now() + interval '9 seconds'").update();

        assertThat(TestSender.claims(database, settings).startSending(claimed)).isEmpty();
    }

    @Test
    void a_postponed_email_is_not_in_doubt_at_its_next_attempt() {
        var settings = settings(Map.of());
        var emails = TestSender.claims(database, settings);
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        var first = claim(settings, 1);
        emails.startSending(first);
        emails.finish(List.of(attempt(first.getFirst(), new SendResult.Postponed("throttled"))));
        assertThat(database.count("submitted_at is not null")).isZero();

        claim(settings, 1);
        endLeases();

        assertThat(emails.findInDoubt()).isEmpty();
        assertThat(claim(settings, 1)).hasSize(1);
    }

    @Test
    void an_instance_whose_lease_has_ended_cannot_change_the_email() {
        var settings = settings(Map.of());
        var emails = TestSender.claims(database, settings);
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        var late = attempt(claim(settings, 1).getFirst(), new SendResult.Failed("late"));
        endLeases();
        var next = claim(settings, 1).getFirst();

        assertThat(emails.finish(List.of(late, sent(next)))).containsExactly(email.id());
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.SENT);
        assertThat(emails.finish(List.of(late))).isEmpty();
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.SENT);
    }

    @Test
    void a_leased_email_is_not_claimed_again() {
        var settings = settings(Map.of("per-second", "1000"));
        database.write(emails(30));

        var first = claim(settings, 20);
        var second = claim(settings, 20);

        assertThat(first).hasSize(20);
        assertThat(second).hasSize(10).doesNotContainAnyElementsOf(first);
        assertThat(claim(settings, 20)).isEmpty();
    }

    @Test
    void a_lease_ends_by_the_time_of_the_database_and_not_by_the_clock_of_the_shop() {
        var settings = settings(Map.of());
        var claims = TestSender.claims(database, settings);
        database.write(emails(3));
        var claimed = claim(settings, 3);
        claims.startSending(List.of(claimed.getFirst()));

        TestClock.RUNNING.advance(settings.lease().multipliedBy(2));

        assertThat(claim(settings, 3)).isEmpty();
        assertThat(claims.findInDoubt()).isEmpty();
        assertThat(claims.startSending(claimed.subList(1, 3))).hasSize(2);
    }

    @Test
    void a_postponed_email_is_due_again_by_the_clock_of_the_shop() {
        var settings = settings(Map.of());
        var delay = Duration.ofMinutes(2);
        database.write(emails(1));
        var first = claim(settings, 1).getFirst();
        var postponed =
                new Attempt(first, "subject", null, new SendResult.Postponed("throttled"), delay);
        TestSender.claims(database, settings).finish(List.of(postponed));
        assertThat(claim(settings, 1)).isEmpty();

        TestClock.RUNNING.advance(delay);

        assertThat(claim(settings, 1)).extracting(ClaimedEmail::id).containsExactly(first.id());
    }

    @Test
    void the_results_of_other_emails_are_stored_while_a_consumer_has_locked_one() {
        var gate = new CountDownLatch(1);
        var emails = emails(3);
        database.write(emails);
        gateway.respondWith(_ -> {
            open(gate);
            return new SendResult.Sent("a");
        });

        try (var _ = TestSender.start(database, gateway, settings(Map.of()));
                var consumer = new OpenTransaction(database.transaction)) {
            await().until(() -> gateway.received().size() == 3);
            consumer.run(() -> database.emails.addFeedback(emails.get(1).id(), "locked"));
            gate.countDown();
            await().until(() ->
                    database.count(EmailStatus.SENT) == 2 && LockWaits.exist(database.jdbc));
        }

        assertThat(database.count(EmailStatus.SENT)).isEqualTo(3);
        assertThat(gateway.received()).hasSize(3);
    }

    @Test
    void other_emails_are_sent_while_a_consumer_has_locked_a_claimed_one() {
        var gate = new CountDownLatch(1);
        var emails = emails(3);
        database.write(emails);
        EmailRenderer renderer =
                claimed -> {
                    open(gate);
                    return TestEmails.RENDERER.render(claimed);
                };

        try (var _ = TestSender.start(database, renderer, gateway, settings(Map.of()));
                var consumer = new OpenTransaction(database.transaction)) {
            await().until(() -> database.count(EmailStatus.SENDING) == 3);
            consumer.run(() -> database.emails.addFeedback(emails.get(1).id(), "locked"));
            gate.countDown();
            await().until(() ->
                    database.count(EmailStatus.SENT) == 2 && LockWaits.exist(database.jdbc));
            assertThat(gateway.received()).hasSize(2);
        }

        assertThat(database.count("status = 'SENT' and attempts = 1")).isEqualTo(3);
    }

    @Test
    void a_slow_email_does_not_delay_the_others() {
        var gate = new CountDownLatch(1);
        var slow = emailTo(database.customer("ko"));
        var emails = emails(20);
        database.write(List.of(slow));
        gateway.respondWith(email -> {
            if (email.id().equals(slow.id())) {
                open(gate);
            }
            return new SendResult.Sent("a");
        });

        try (var _ = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> gateway.received().size() == 1);
            database.write(emails);
            await().until(() -> database.count(EmailStatus.SENT) == 20);

            assertThat(database.summary(slow).status()).isEqualTo(EmailStatus.SENDING);
            gate.countDown();
            await().until(() -> database.count(EmailStatus.SENT) == 21);
        }
    }

    @Test
    void no_more_than_256_calls_are_made_at_once() {
        var gate = new CountDownLatch(1);
        database.write(emails(300));
        gateway.respondWith(_ -> {
            open(gate);
            return new SendResult.Sent("a");
        });

        try (var _ = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> gateway.received().size() == 256);
            await().during(Duration.ofMillis(300)).until(() -> gateway.received().size() == 256);
            assertThat(database.count(EmailStatus.SENDING)).isEqualTo(256);

            gate.countDown();
            await().until(() -> database.count(EmailStatus.SENT) == 300);
        }

        assertThat(timesSent(gateway)).allSatisfy((_, count) -> assertThat(count).isOne());
    }

    @Test
    void a_request_to_pay_is_retried_beyond_the_last_attempt() {
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        gateway.respondWith(_ -> new SendResult.Postponed("throttled"));

        try (var sender = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> sender.count("postponed") > 4);

            assertThat(sender.count("failed")).isZero();
        }
    }

    @Test
    void a_postponed_email_is_retried_and_fails_after_the_last_attempt() {
        var addressee = new Addressee.Customer(database.customer("ko"));
        var request = emailTo(addressee);
        var email =
                new Email(
                        request.id(),
                        request.cause(),
                        request.source(),
                        addressee,
                        SomeEmails.canceled(CancelReason.OPERATOR));
        database.write(List.of(email));
        gateway.respondWith(_ -> new SendResult.Postponed("throttled"));

        try (var sender = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> database.summary(email).status() == EmailStatus.FAILED);
            await().until(() -> sender.count("failed") == 1);

            assertThat(sender.count("postponed")).isEqualTo(3);
        }

        assertThat(gateway.received()).hasSize(4);
        assertThat(database.summary(email).lastError())
                .isEqualTo("failed after 4 attempts: throttled");
        assertThat(database.summary(email).attempts()).isEqualTo(4);
        assertThat(database.count("status = 'FAILED' and last_error is null")).isZero();
    }

    @Test
    void a_result_that_cannot_be_stored_at_once_leads_to_no_second_email() {
        var email = emailTo(database.customer("ko"));
        var settings = settings(Map.of());
        database.write(List.of(email));
        var outages = new AtomicInteger(3);
        var emails =
                new EmailClaimRepository(
                        database.statements,
                        settings,
                        new SendingLimitCache(settings),
                        () -> TestSettings.KOREAN_SHOP,
                        TestClock.RUNNING) {
                    @Override
                    Set<EmailId> finish(List<Attempt> attempts) {
                        failWhile(outages);
                        return super.finish(attempts);
                    }
                };

        try (var _ = TestSender.start(database, emails, gateway, settings)) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }

        assertThat(outages).hasValue(0);
        assertThat(gateway.received()).hasSize(1);
    }

    @Test
    void an_email_that_cannot_be_rendered_fails_alone() {
        var settings = settings(Map.of());
        var broken = emailTo(database.customer("ko"));
        var email = emailTo(database.customer("en"));
        database.write(List.of(broken, email));
        EmailRenderer renderer =
                claimed -> {
                    if (claimed.id().equals(broken.id())) {
                        throw new IllegalStateException("no such variable");
                    }
                    return TestEmails.RENDERER.render(claimed);
                };

        try (var _ = TestSender.start(database, renderer, gateway, settings)) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
            await().until(() -> database.summary(broken).status() == EmailStatus.FAILED);
        }

        assertThat(database.summary(broken).lastError()).isEqualTo("could not be rendered");
        assertThat(gateway.received()).hasSize(1);
    }

    @Test
    void an_email_that_the_renderer_holds_outlasts_its_retries_and_is_sent_afterwards() {
        var email = emailTo(database.customer("en"));
        database.write(List.of(email));
        var attempts = new AtomicInteger();
        EmailRenderer renderer =
                claimed -> {
                    if (attempts.incrementAndGet() <= 5) {
                        throw new EmailRenderer.HeldException("not yet");
                    }
                    return TestEmails.RENDERER.render(claimed);
                };

        try (var _ = TestSender.start(database, renderer, gateway, settings(Map.of()))) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }

        assertThat(gateway.received()).hasSize(1);
    }

    @Test
    void an_email_with_unreadable_content_fails_alone() {
        var unreadable = emailTo(database.customer("ko"));
        var email = emailTo(database.customer("en"));
        database.write(List.of(unreadable, email));
        database.jdbc
                .sql("update email set content = '{\"lines\": 7}' where id = :id")
                .param("id", unreadable.id().value())
                .update();

        try (var _ = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
            await().until(() -> database.summary(unreadable).status() == EmailStatus.FAILED);
        }

        assertThat(database.summary(unreadable).lastError()).isEqualTo("could not be rendered");
    }

    @Test
    void emails_of_a_kind_from_a_newer_version_are_not_claimed() {
        var email = emailTo(database.customer("ko"));
        database.write(List.of(email));
        database.jdbc.sql("update email set kind = 'BIRTHDAY'").update();

        assertThat(claim(settings(Map.of()), 10)).isEmpty();
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.PENDING);
        assertThat(database.queries.waiting()).isEmpty();
    }

    @Test
    void staff_get_one_email_for_each_cause() {
        var staff = new Addressee.Staff("cellar@example.com");
        var email = SomeEmails.about("some-cause", 1, staff);
        database.write(List.of(email, SomeEmails.about("some-cause", 1, staff)));
        database.write(List.of(SomeEmails.about("some-cause", 2, staff)));

        try (var _ =
                TestSender.start(database, gateway, settings(Map.of("staff-language", "en")))) {
            await().until(() -> database.summary(email).status() == EmailStatus.SENT);
        }

        assertThat(gateway.received())
                .singleElement()
                .satisfies(received -> {
                    assertThat(received.email().to()).isEqualTo("cellar@example.com");
                    assertThat(received.email().text()).startsWith("Thank you for your order.");
                });
        assertThat(
                        database.queries.list(
                                new EmailQueryRepository.Filter(
                                        null, "Cellar@Example.com", null, null),
                                new Paging(0, 10, null)))
                .hasSize(1);
    }

    @Test
    void a_stopped_sender_finishes_what_it_has_claimed_and_can_be_started_again() {
        database.write(emails(200));

        try (var _ = TestSender.start(database, gateway, settings(Map.of("per-second", "20")))) {
            await().until(() -> gateway.received().size() >= 10);
        }

        assertThat(database.count(EmailStatus.SENDING)).isZero();
        assertThat(database.count(EmailStatus.SENT))
                .isEqualTo(gateway.received().size())
                .isLessThan(200);
        try (var _ = TestSender.start(database, gateway, settings(Map.of()))) {
            await().until(() -> database.count(EmailStatus.SENT) == 200);
        }
        assertThat(timesSent(gateway)).allSatisfy((_, count) -> assertThat(count).isOne());
    }

    private static EmailSettings settings(Map<String, String> named) {
        Map<String, String> all = new HashMap<>(Map.of("per-second", "1000"));
        all.putAll(named);
        return TestSettings.with(all);
    }

    private List<ClaimedEmail> claim(EmailSettings settings, int max) {
        return TestSender.claims(database, settings).claim(max);
    }

    private void endLeases() {
        database.jdbc.sql("update email set due_at = now() where status = 'SENDING'").update();
    }

    private static void failWhile(AtomicInteger outages) {
        if (outages.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new TransientDataAccessResourceException("database is down");
        }
    }

    private boolean resend(Email email) {
        return database.transaction.execute(_ -> database.resends.resend(email.id(), "Tester"));
    }

    private List<Email> emails(int count) {
        var customer = database.customer("ko");
        return IntStream.range(0, count).mapToObj(_ -> emailTo(customer)).toList();
    }

    private static Attempt sent(ClaimedEmail email) {
        return attempt(email, new SendResult.Sent("message"));
    }

    private static Attempt attempt(ClaimedEmail email, SendResult result) {
        return new Attempt(email, "subject", null, result, Duration.ZERO);
    }

    private static Map<EmailId, Long> timesSent(TestEmailGateway... offices) {
        return Stream.of(offices)
                .flatMap(office -> office.received().stream())
                .collect(groupingBy(received -> received.email().id(), counting()));
    }

    private static void open(CountDownLatch gate) {
        try {
            gate.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Ends the thread that sends the email, as the end of its process would.
    private static final class Killed extends Error {

        private static final long serialVersionUID = 1;

        Killed() {
            super("killed", null, false, false);
        }
    }
}
