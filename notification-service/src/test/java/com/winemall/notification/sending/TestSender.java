package com.winemall.notification.sending;

import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.sending.EmailClaimRepository.Attempt;
import com.winemall.notification.template.TestEmails;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/// The sending part of one instance of the service.
final class TestSender implements AutoCloseable {

    static {
        // One line for each email, and tests send many.
        LoggingSystem.get(TestSender.class.getClassLoader())
                .setLogLevel(EmailDeliveryJob.class.getName(), LogLevel.OFF);
    }

    final MeterRegistry meters = new SimpleMeterRegistry();

    final List<String> bounced = new CopyOnWriteArrayList<>();
    volatile boolean isOutage;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final GroupCommit<ClaimedEmail, Boolean> starts;
    private final GroupCommit<Attempt, Boolean> results;
    private final EmailDeliveryJob emailDeliveryJob;

    private TestSender(
            EmailDatabase database,
            EmailClaimRepository emails,
            EmailRenderer renderer,
            EmailGateway gateway,
            EmailSettings settings) {
        var metrics = new EmailMetrics(meters);
        var sweeper = new EmailSweepJob(database.recipients, emails, database.resends, metrics);
        starts = EmailCommitConfiguration.emailStarts(emails);
        results = EmailCommitConfiguration.emailResults(emails);
        emailDeliveryJob =
                new EmailDeliveryJob(
                        emails,
                        new RequestToPayChecker(new InMemoryPaymentDueClient(database.jdbc)),
                        renderer,
                        List.of(),
                        gateway,
                        (_, address, _) -> bounced.add(address) && !isOutage,
                        starts,
                        results,
                        settings,
                        metrics,
                        TestClock.RUNNING,
                        new Backoff(Duration.ofMillis(10), Duration.ofMillis(40), 4));
        starts.start();
        results.start();
        emailDeliveryJob.start();
        var _ =
                scheduler.scheduleWithFixedDelay(
                        () -> {
                            emailDeliveryJob.handleDue(emailDeliveryJob.batchMax());
                            database.transaction.execute(_ -> sweeper.handleDue(1));
                        },
                        0,
                        20,
                        TimeUnit.MILLISECONDS);
    }

    static TestSender start(EmailDatabase database, EmailGateway gateway, EmailSettings settings) {
        return start(database, claims(database, settings), gateway, settings);
    }

    static TestSender start(
            EmailDatabase database,
            EmailClaimRepository emails,
            EmailGateway gateway,
            EmailSettings settings) {
        return new TestSender(database, emails, TestEmails.RENDERER, gateway, settings);
    }

    static TestSender start(
            EmailDatabase database,
            EmailRenderer renderer,
            EmailGateway gateway,
            EmailSettings settings) {
        return new TestSender(database, claims(database, settings), renderer, gateway, settings);
    }

    static EmailClaimRepository claims(EmailDatabase database, EmailSettings settings) {
        return claims(database, settings, new SendingLimitCache(settings));
    }

    static EmailClaimRepository claims(
            EmailDatabase database, EmailSettings settings, SendingLimitCache limits) {
        return new EmailClaimRepository(
                database.statements,
                settings,
                limits,
                () -> TestSettings.KOREAN_SHOP,
                TestClock.RUNNING);
    }

    double count(String result) {
        return meters.get("winemall.email." + result).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Override
    public void close() {
        scheduler.close();
        emailDeliveryJob.stop();
        results.stop();
        starts.stop();
    }
}
