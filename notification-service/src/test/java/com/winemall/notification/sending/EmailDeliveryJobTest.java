package com.winemall.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.notification.email.SomeEmails;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmailDeliveryJobTest {

    @Test
    void a_single_email_is_sent_at_once() {
        assertThat(delaysOf(email("ann", 0))).containsExactly(0L);
    }

    @Test
    void the_emails_of_a_tick_are_sent_together_and_none_before_its_slot() {
        assertThat(
                        delaysOf(
                                email("ann", 0),
                                email("bob", 40),
                                email("cyd", 80),
                                email("dan", 120),
                                email("eve", 160)))
                .containsExactly(80L, 80L, 80L, 160L, 160L);
    }

    @Test
    void the_second_email_to_an_address_is_sent_after_the_first() {
        assertThat(delaysOf(email("ann", 0), email("ann", 5), email("bob", 10)))
                .containsExactly(10L, 110L, 10L);
    }

    private static List<Long> delaysOf(ClaimedEmail... claimed) {
        return EmailDeliveryJob.batched(List.of(claimed)).stream()
                .map(email -> email.sendIn().toMillis())
                .toList();
    }

    private static ClaimedEmail email(String name, long slotMillis) {
        var recipient = new Recipient(name + "@example.com", name, Language.ENGLISH);
        return SomeEmails.claimed(SomeEmails.PAYMENT_REQUEST, recipient)
                .withSendIn(Duration.ofMillis(slotMillis));
    }
}
