package com.winemall.notification.bounce;

import static com.winemall.notification.email.SomeEmails.emailTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailId;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A server that rejects every domain is at fault itself, however it words the rejection.
@NeedsBackends
class BounceStreakIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final TestClock clock = new TestClock(TestClock.now());
    private final FeedbackHandler handler =
            new FeedbackHandler(
                    database.jdbc,
                    UUID::randomUUID,
                    database.emails,
                    new BounceStreakRepository(database.jdbc, clock),
                    new SimpleMeterRegistry(),
                    clock);

    @Test
    void three_domains_in_a_row_suppress_nobody_until_an_email_is_sent_again() {
        bounce("gone@old.example");
        send();

        assertThat(bounce("a@one.example", "b@two.example", "c@three.example", "d@one.example"))
                .containsExactly(true, true, false, false);
        assertThat(suppressed()).containsExactly("gone@old.example");

        send();
        assertThat(bounce("d@one.example")).containsExactly(true);
        assertThat(suppressed()).containsExactly("d@one.example", "gone@old.example");
    }

    @Test
    void many_addresses_of_one_domain_are_suppressed() {
        bounce("a@one.example", "b@one.example", "c@one.example", "d@one.example");

        assertThat(suppressed()).hasSize(4);
    }

    @Test
    void an_email_to_staff_does_not_end_the_streak() {
        bounce("a@one.example", "b@two.example");
        send();
        database.jdbc
                .sql("update email set customer_id = null, address = 'cellar@shop.example'")
                .update();

        assertThat(bounce("c@three.example")).containsExactly(false);
        assertThat(suppressed()).isEmpty();
    }

    private List<Boolean> bounce(String... addresses) {
        clock.advance(Duration.ofSeconds(1));
        var email = new EmailId(UUID.randomUUID());
        return Stream.of(addresses)
                .map(it -> database.transaction.execute(_ -> handler.bounced(email, it, "550 No")))
                .toList();
    }

    private void send() {
        clock.advance(Duration.ofSeconds(1));
        database.write(List.of(emailTo(database.customer("en"))));
        database.markSent(clock.instant());
    }

    private List<String> suppressed() {
        return database.jdbc
                .sql("select address from email_suppression where lifted_at is null order by 1")
                .query(String.class)
                .list();
    }
}
