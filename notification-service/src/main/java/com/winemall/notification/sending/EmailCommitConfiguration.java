package com.winemall.notification.sending;

import com.winemall.notification.email.EmailId;
import com.winemall.notification.sending.EmailClaimRepository.Attempt;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionOperations;

/// Emails that are sent at the same time share the commits before and after the request to the
/// provider.
@Configuration(proxyBeanMethods = false)
class EmailCommitConfiguration {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER = Linger.fixed(Duration.ofMillis(25));

    /// With these attempts, an email is tried for 25 hours, which outlasts a provider's daily
    /// quota.
    @Bean
    static Backoff emailBackoff() {
        return new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(2), 1_000);
    }

    /// Returns false if the email is locked or may not be sent; see
    /// [EmailClaimRepository#startSending].
    @Bean
    static GroupCommit<ClaimedEmail, Boolean> emailStarts(EmailClaimRepository emails) {
        return commits("email-starts", emails::startSending, ClaimedEmail::id);
    }

    /// Returns false if the email is locked or no longer claimed; see
    /// [EmailClaimRepository#finish].
    @Bean
    static GroupCommit<Attempt, Boolean> emailResults(EmailClaimRepository emails) {
        return commits("email-results", emails::finish, attempt -> attempt.email().id());
    }

    private static <T> GroupCommit<T, Boolean> commits(
            String name, Function<List<T>, Set<EmailId>> update, Function<T, EmailId> id) {
        return new GroupCommit<>(
                name,
                // A single statement needs no transaction around it.
                TransactionOperations.withoutTransaction(),
                items -> {
                    var updated = update.apply(items);
                    return items.stream().map(item -> updated.contains(id.apply(item))).toList();
                },
                BATCH_MAX,
                LINGER,
                EmailDeliveryJob.REQUESTS_MAX);
    }
}
