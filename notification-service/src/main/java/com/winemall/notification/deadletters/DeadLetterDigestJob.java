package com.winemall.notification.deadletters;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.content.StaffEmail.DeadLetters;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.messaging.deadletter.DeadLetterCountApi;
import jakarta.validation.constraints.NotBlank;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.client.RestClientException;

/// Queries all services for their dead letters, and writes an email to operations within a minute
/// of the first one, and then every hour. The time of the next email is in a row that all instances
/// share.
@Component
class DeadLetterDigestJob {

    private static final Logger log = LoggerFactory.getLogger(DeadLetterDigestJob.class);

    private final ServiceClientFactory clients;
    private final EmailRepository emails;
    private final DigestSettings settings;
    private final TransactionOperations transaction;
    private final JdbcClient jdbc;
    private final Clock clock;

    DeadLetterDigestJob(
            ServiceClientFactory clients,
            EmailRepository emails,
            DigestSettings settings,
            TransactionOperations transaction,
            JdbcClient jdbc,
            Clock clock) {
        this.clients = clients;
        this.emails = emails;
        this.settings = settings;
        this.transaction = transaction;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void sendIfDue() {
        boolean due =
                jdbc.sql("select due_at <= :now from dead_letter_digest")
                        .param("now", utc(clock.instant()))
                        .query(Boolean.class)
                        .single();
        if (!due) {
            return;
        }
        var found = count();
        if (found.total() > 0) {
            transaction.executeWithoutResult(_ -> write(found));
        }
    }

    private DeadLetters count() {
        List<DeadLetters.Waiting> waiting = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        for (var service : ShopService.values()) {
            try {
                waiting.addAll(fetch(service));
            } catch (RestClientException e) {
                log.atWarn()
                        .addKeyValue("target", service.id())
                        .addKeyValue("reason", e.toString())
                        .log("dead letters could not be counted");
                unreachable.add(service.id());
            }
        }
        int total = waiting.stream().mapToInt(DeadLetters.Waiting::letters).sum();
        return new DeadLetters(total, waiting, unreachable);
    }

    private List<DeadLetters.Waiting> fetch(ShopService service) {
        var response = clients.withServiceKey(DeadLetterCountApi.class, service).waiting();
        return response.waiting().stream()
                .map(it ->
                        new DeadLetters.Waiting(
                                service.id(),
                                it.topic(),
                                it.consumer(),
                                Math.toIntExact(it.waiting()),
                                it.oldestAt()))
                .toList();
    }

    /// Does nothing if another instance has written the email.
    private void write(DeadLetters found) {
        int claimed =
                jdbc.sql(
                                """
                                update dead_letter_digest
                                set due_at = :now + interval '1 hour'
                                where due_at <= :now
                                """)
                        .param("now", utc(clock.instant()))
                        .update();
        if (claimed == 1) {
            var id = emails.newId();
            var to = new Addressee.Staff(settings.operationsAddress());
            emails.enqueue(List.of(new Email(id, "dead-letters/" + id, null, to, found)));
        }
    }

    /// @param operationsAddress the digest's recipient
    @Validated
    @ConfigurationProperties("winemall.dead-letter-digest")
    record DigestSettings(@NotBlank String operationsAddress) {}
}
