package com.winemall.notification.sending;

import com.winemall.notification.mail.MailDatabase;
import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.mail.TestSettings;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.sending.MailClaimRepository.Attempt;
import com.winemall.notification.template.TestEmails;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.test.TestClock;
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
        // One line for each mail, and tests send many.
        LoggingSystem.get(TestSender.class.getClassLoader())
                .setLogLevel(MailDeliveryJob.class.getName(), LogLevel.OFF);
    }

    final MeterRegistry meters = new SimpleMeterRegistry();

    final List<String> bounced = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final GroupCommit<ClaimedMail, Boolean> starts;
    private final GroupCommit<Attempt, Boolean> results;
    private final MailDeliveryJob sender;

    private TestSender(
            MailDatabase database,
            MailClaimRepository mails,
            EmailWriter writer,
            EmailGateway gateway,
            MailSettings settings) {
        var metrics = new MailMetrics(meters);
        var sweeper = new MailSweepJob(database.recipients, mails, metrics);
        starts = MailCommitConfiguration.mailStarts(mails);
        results = MailCommitConfiguration.mailResults(mails);
        sender =
                new MailDeliveryJob(
                        mails,
                        writer,
                        List.of(),
                        gateway,
                        (_, address, _) -> bounced.add(address),
                        starts,
                        results,
                        settings,
                        metrics,
                        TestClock.RUNNING,
                        new Backoff(Duration.ofMillis(10), Duration.ofMillis(40), 4));
        starts.start();
        results.start();
        sender.start();
        var _ =
                scheduler.scheduleWithFixedDelay(
                        () -> {
                            sender.handleDue(sender.batchMax());
                            database.transaction.execute(_ -> sweeper.handleDue(1));
                        },
                        0,
                        20,
                        TimeUnit.MILLISECONDS);
    }

    static TestSender start(MailDatabase database, EmailGateway gateway, MailSettings settings) {
        return start(database, claims(database, settings), gateway, settings);
    }

    static TestSender start(
            MailDatabase database,
            MailClaimRepository mails,
            EmailGateway gateway,
            MailSettings settings) {
        return new TestSender(database, mails, TestEmails.WRITER, gateway, settings);
    }

    static TestSender start(
            MailDatabase database,
            EmailWriter writer,
            EmailGateway gateway,
            MailSettings settings) {
        return new TestSender(database, claims(database, settings), writer, gateway, settings);
    }

    static MailClaimRepository claims(MailDatabase database, MailSettings settings) {
        return new MailClaimRepository(
                database.statements, settings, () -> TestSettings.KOREAN_SHOP, TestClock.RUNNING);
    }

    double count(String result) {
        return meters.counter("winemall.mail." + result, "kind", "PAYMENT_REQUEST").count();
    }

    @Override
    public void close() {
        scheduler.close();
        sender.stop();
        results.stop();
        starts.stop();
    }
}
