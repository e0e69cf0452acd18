package com.winemall.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.template.TestEmails;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The order in which emails are sent, and how many of them one customer can cause.
@NeedsBackends
class BulkEmailsIT {

    private static final LocalizedText TEXT = LocalizedText.of("News", null);
    private static final NoticeEmail.FeaturedWine WINE =
            new NoticeEmail.FeaturedWine(
                    new ProductId(UUID.randomUUID()),
                    TEXT,
                    new Amount(1),
                    new Amount(1),
                    null,
                    null);
    private static final EmailContent ANNOUNCEMENT =
            new NoticeEmail.Announcement(TEXT, TEXT, List.of(WINE), null, null, false);
    private static final EmailContent REMINDER =
            new NoticeEmail.ReleaseReminder(
                    new SaleId(UUID.randomUUID()),
                    WINE,
                    SomeEmails.DUE,
                    null,
                    null,
                    false,
                    false,
                    true,
                    List.of(),
                    null,
                    null);

    private final EmailDatabase database = EmailDatabase.empty();

    /// The count of emails is checked instead of a time, so that a slow machine changes nothing. At
    /// most a second's worth of slots is assigned before the email about the order is claimed.
    @Test
    void ten_thousand_announcements_delay_no_email_about_an_order() {
        announceTo(10_000);
        var buyer = database.customer("en");
        var gateway = new TestEmailGateway();

        try (var _ =
                TestSender.start(
                        database, gateway, TestSettings.with(Map.of("per-second", "14")))) {
            await().until(() -> gateway.received().size() >= 3);
            var order = SomeEmails.emailTo(buyer);
            database.write(List.of(order));
            int before = gateway.received().size();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> database.summary(order).status() == EmailStatus.SENT);

            var kinds = gateway.received().stream().map(it -> it.email().kind()).toList();
            assertThat(kinds.indexOf(EmailKind.PAYMENT_REQUEST) - before).isLessThanOrEqualTo(14);
            assertThat(database.count(EmailStatus.PENDING)).isGreaterThan(9_000);
        }
    }

    @Test
    void a_reminder_of_a_release_goes_after_the_emails_about_orders_and_before_announcements() {
        announceTo(1);
        var customer = database.customer("en");
        database.write(List.of(email(customer, REMINDER)));
        database.write(List.of(SomeEmails.emailTo(customer)));

        assertThat(
                        List.of(claim(1), claim(1), claim(1)).stream()
                                .flatMap(List::stream)
                                .map(ClaimedEmail::kind))
                .containsExactly(
                        EmailKind.PAYMENT_REQUEST,
                        EmailKind.RELEASE_REMINDER,
                        EmailKind.ANNOUNCEMENT);
    }

    @Test
    void an_email_about_an_order_overtakes_the_confirmations_of_a_long_waitlist() {
        var front = waitlistConfirmation(database.customer("en"), 50);
        var back = waitlistConfirmation(database.customer("en"), 51);
        var order = SomeEmails.emailTo(database.customer("en"));
        database.write(List.of(front, back));
        database.write(List.of(order));

        assertThat(Stream.of(claim(1), claim(1), claim(1)).flatMap(List::stream))
                .extracting(ClaimedEmail::id)
                .containsExactly(front.id(), order.id(), back.id());
    }

    @Test
    void a_claim_does_not_read_the_emails_of_the_whole_waitlist() {
        database.write(subscribers(3_000).stream().map(it -> waitlistConfirmation(it, 1)).toList());
        database.jdbc.sql("analyze email, customer").update();

        database.transaction.executeWithoutResult(_ -> {
            long before = emailRowsRead();

            assertThat(claim(5)).hasSize(5);

            assertThat(emailRowsRead() - before).isBetween(5L, 500L);
        });
    }

    @Test
    void a_customer_who_unsubscribes_while_the_announcement_waits_does_not_get_it() {
        var customers = announceTo(2);
        database.jdbc
                .sql("update customer set marketing_consent_at = null where id = ?")
                .param(customers.getFirst().value())
                .update();

        assertThat(claim(10))
                .extracting(ClaimedEmail::customer)
                .containsExactly(customers.getLast());
        assertThat(database.count(EmailStatus.WITHDRAWN)).isOne();
    }

    @Test
    void a_customer_who_is_found_to_be_a_minor_while_an_offer_waits_does_not_get_it() {
        var customer = database.customer("en");
        database.write(List.of(email(customer, REMINDER), SomeEmails.emailTo(customer)));

        database.jdbc.sql("update customer set minor = true").update();

        assertThat(claim(10))
                .extracting(ClaimedEmail::kind)
                .containsExactly(EmailKind.PAYMENT_REQUEST);
        assertThat(database.count(EmailStatus.WITHDRAWN)).isOne();
    }

    @Test
    void a_mailbox_gets_ten_emails_a_day_from_all_its_unconfirmed_accounts() {
        writeEmails(unconfirmed("jane.roe@gmail.com"), 6);
        assertThat(claim(50)).hasSize(6);
        var second = unconfirmed("JaneRoe+wine@gmail.com");

        writeEmails(second, 24);

        assertThat(claim(50)).hasSize(4);
        assertThat(database.count("status = 'WITHDRAWN' and last_error like '%unconfirmed%'"))
                .isEqualTo(20);
        TestClock.RUNNING.advance(Duration.ofHours(25));
        writeEmails(second, 1);
        assertThat(claim(50)).hasSize(1);
    }

    @Test
    void
            an_unconfirmed_address_always_gets_its_contract_but_no_other_email_with_what_the_customer_typed() {
        var customer = unconfirmed("jane@example.com");
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        List.of(),
                        new Amount(0),
                        null,
                        null,
                        null,
                        true,
                        null,
                        "Own Words 1",
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        var paid =
                new OrderEmail.OrderPaid(
                        SomeEmails.ORDER, 1, new Amount(1), SomeEmails.DUE, contract);
        var moved =
                new FulfilmentEmail.AddressChanged(
                        SomeEmails.ORDER, false, "Own Words 2", null, null);
        database.write(List.of(email(customer, moved)));
        writeEmails(customer, 15);
        database.write(List.of(email(customer, paid)));

        var sent = claim(50).stream().map(TestEmails.RENDERER::render).toList();

        assertThat(sent)
                .hasSize(EmailQuotaLimiter.UNCONFIRMED_MAX + 1)
                .noneMatch(it -> (it.subject() + it.text() + it.html()).contains("Own Words 2"))
                .anyMatch(it -> it.text().contains("Own Words 1"))
                .extracting(RenderedEmail::kind)
                .contains(EmailKind.ADDRESS_CHANGED, EmailKind.ORDER_PAID);
    }

    @Test
    void a_reminder_does_not_wait_for_emails_to_unconfirmed_addresses() {
        writeEmails(unconfirmed("jane@example.com"), 30);

        database.write(List.of(email(database.customer("en"), REMINDER)));

        assertThat(claim(1))
                .extracting(ClaimedEmail::kind)
                .containsExactly(EmailKind.RELEASE_REMINDER);
    }

    @Test
    void the_emails_beyond_the_share_of_a_customer_go_last_and_are_limited() {
        var busy = database.customer("en");
        writeEmails(busy, EmailPriority.SHARE_PER_HOUR - 5);
        writeEmails(busy, 10);
        database.write(List.of(email(database.customer("en"), REMINDER)));
        announceTo(1);

        assertThat(claim(EmailPriority.SHARE_PER_HOUR + 2))
                .extracting(ClaimedEmail::kind)
                .contains(EmailKind.RELEASE_REMINDER, EmailKind.ANNOUNCEMENT);
        assertThat(claim(50)).extracting(ClaimedEmail::customer).containsExactly(busy, busy);
        assertThat(database.count(EmailStatus.WITHDRAWN)).isEqualTo(3);
    }

    @Test
    void an_alert_goes_before_bulk_email_even_beyond_the_share_of_its_administrator() {
        var administrator = database.customer("en");
        writeEmails(administrator, EmailPriority.SHARE_PER_HOUR);
        markSent("true", TestClock.now());
        announceTo(5);

        var alert = new StaffEmail.Alert("SagasStuck", TEXT, List.of(), TestClock.now(), false);
        database.write(List.of(email(administrator, alert)));

        assertThat(claim(1)).extracting(ClaimedEmail::kind).containsExactly(EmailKind.ALERT);
    }

    @Test
    void a_backlog_is_no_delivery_failure_while_its_emails_are_being_sent() {
        var sentLast = database.customer("en");
        var newest = database.customer("en");
        List.of(sentLast, database.customer("en"), newest).forEach(it -> writeEmails(it, 1));
        markSent("customer_id = '" + newest + "'", TestClock.now().minusSeconds(3_600));
        database.jdbc
                .sql("update email set first_due_at = first_due_at - interval '15 minutes'")
                .update();
        assertThat(database.queries.isDeliveryFailing()).isTrue();

        markSent("customer_id = '" + sentLast + "'", TestClock.now());

        assertThat(database.queries.isDeliveryFailing()).isFalse();
    }

    @Test
    void three_failed_emails_are_a_delivery_failure_until_an_older_one_is_sent() {
        var older = database.customer("en");
        writeEmails(older, 1);
        writeEmails(database.customer("en"), 3);
        database.jdbc
                .sql("update email set status = 'FAILED' where customer_id <> ?")
                .param(older.value())
                .update();
        assertThat(database.queries.isDeliveryFailing()).isTrue();

        markSent("status = 'PENDING'", TestClock.now());

        assertThat(database.queries.isDeliveryFailing()).isFalse();
    }

    private void markSent(String condition, Instant at) {
        database.jdbc
                .sql(
                        "update email set status = 'SENT', message_id = id::text, sent_at = ?::timestamptz where "
                                + condition)
                .param(at.toString())
                .update();
    }

    private CustomerId unconfirmed(String email) {
        var customer = database.customer("en");
        database.jdbc
                .sql(
                        "update customer set unconfirmed = true, name = 'Own Words', email = ? where id = ?")
                .params(email, customer.value())
                .update();
        return customer;
    }

    private Email waitlistConfirmation(CustomerId to, int position) {
        return new Email(
                database.emails.newId(),
                "sale/notice/" + position,
                null,
                new Addressee.Customer(to),
                new OfferEmail.WaitStarted("Noon", position, "/sales/1", false, null),
                Email.Schedule.ofWaitlistPosition(TestClock.now().minusSeconds(60), position));
    }

    private void writeEmails(CustomerId to, int count) {
        database.write(Stream.generate(() -> SomeEmails.emailTo(to)).limit(count).toList());
    }

    private List<CustomerId> announceTo(int count) {
        var customers = subscribers(count);
        database.write(customers.stream().map(it -> email(it, ANNOUNCEMENT)).toList());
        return customers;
    }

    private List<CustomerId> subscribers(int count) {
        return database.jdbc
                .sql(
                        """
                        insert into customer (id, version, email, name, locale, deleted,
                                              marketing_consent_at, unsubscribe_token)
                        select gen_random_uuid(), 1, n || '@example.com', 'Jane', 'en', false, now(), n
                        from generate_series(1, :count) as n
                        returning id
                        """)
                .param("count", count)
                .query((row, _) -> new CustomerId(row.getObject("id", UUID.class)))
                .list();
    }

    private long emailRowsRead() {
        return database.jdbc
                .sql(
                        """
                        select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables
                        where relname = 'email'
                        """)
                .query(Long.class)
                .single();
    }

    private Email email(CustomerId to, EmailContent content) {
        return new Email(
                database.emails.newId(), "news", null, new Addressee.Customer(to), content);
    }

    private List<ClaimedEmail> claim(int max) {
        var claims =
                TestSender.claims(
                        database,
                        TestSettings.with(Map.of("per-second", "1000", "beyond-share-max", "2")));
        return claims.claim(max);
    }
}
