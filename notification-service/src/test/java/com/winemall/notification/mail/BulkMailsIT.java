package com.winemall.notification.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.test.NeedsBackends;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Announcements and reminders of releases wait for all other mails.
@NeedsBackends
@Tag("slow")
class BulkMailsIT {

    private static final LocalizedText TEXT = LocalizedText.of("News", null);
    private static final MailContent.ShownWine WINE =
            new MailContent.ShownWine(new ProductId(UUID.randomUUID()), TEXT, new Amount(1), null);
    private static final MailContent ANNOUNCEMENT =
            new MailContent.Announcement(TEXT, TEXT, List.of(WINE), null, false);

    private final MailDatabase database = MailDatabase.empty();

    /// The count of mails is checked instead of a time, so that a slow machine changes nothing. At
    /// most a second's worth of slots is assigned before the mail about the order is claimed.
    @Test
    void ten_thousand_announcements_delay_no_mail_about_an_order() {
        announceTo(10_000);
        var buyer = database.customer("en");
        var gateway = new TestEmailGateway();

        try (var _ =
                TestSender.start(
                        database, gateway, TestSettings.with(Map.of("per-second", "14")))) {
            await().until(() -> gateway.received().size() >= 3);
            var order = SomeMails.mailTo(buyer);
            database.write(List.of(order));
            int before = gateway.received().size();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> database.summary(order).status() == MailStatus.SENT);

            var kinds = gateway.received().stream().map(it -> it.email().kind()).toList();
            assertThat(kinds.indexOf(MailKind.ORDER_ACCEPTED) - before).isLessThanOrEqualTo(14);
            assertThat(database.count(MailStatus.PENDING)).isGreaterThan(9_000);
        }
    }

    @Test
    void a_reminder_of_a_release_goes_after_the_mails_about_orders_and_before_announcements() {
        announceTo(1);
        var customer = database.customer("en");
        var reminder =
                new MailContent.ReleaseReminder(
                        new EventId(UUID.randomUUID()),
                        WINE,
                        SomeMails.DUE,
                        null,
                        null,
                        false,
                        false,
                        true);
        database.write(List.of(mail(customer, reminder)));
        database.write(List.of(SomeMails.mailTo(customer)));

        assertThat(
                        List.of(claim(1), claim(1), claim(1)).stream()
                                .flatMap(List::stream)
                                .map(ClaimedMail::kind))
                .containsExactly(
                        MailKind.ORDER_ACCEPTED, MailKind.RELEASE_REMINDER, MailKind.ANNOUNCEMENT);
    }

    @Test
    void a_customer_who_unsubscribes_while_the_announcement_waits_does_not_get_it() {
        var customers = announceTo(2);
        database.jdbc
                .sql("update customer set advertising_consent_at = null where id = ?")
                .param(customers.getFirst().value())
                .update();

        assertThat(claim(10))
                .extracting(ClaimedMail::customer)
                .containsExactly(customers.getLast());
        assertThat(database.count(MailStatus.WITHDRAWN)).isOne();
    }

    private List<CustomerId> announceTo(int count) {
        var customers =
                database.jdbc
                        .sql(
                                """
                                insert into customer (id, version, email, name, locale, has_left,
                                                      advertising_consent_at, unsubscribe_token)
                                select gen_random_uuid(), 1, n || '@example.com', 'Jane', 'en', false, now(), n
                                from generate_series(1, :count) as n
                                returning id
                                """)
                        .param("count", count)
                        .query((row, _) -> new CustomerId(row.getObject("id", UUID.class)))
                        .list();
        database.write(customers.stream().map(it -> mail(it, ANNOUNCEMENT)).toList());
        return customers;
    }

    private Mail mail(CustomerId to, MailContent content) {
        return new Mail(database.mails.newId(), "news", null, new Addressee.Customer(to), content);
    }

    private List<ClaimedMail> claim(int max) {
        var claims = database.claims(TestSettings.with(Map.of("per-second", "1000")));
        return database.transaction.execute(_ -> claims.claim(max));
    }
}
