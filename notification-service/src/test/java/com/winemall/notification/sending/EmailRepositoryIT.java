package com.winemall.notification.sending;

import static com.winemall.notification.email.SomeEmails.about;
import static com.winemall.notification.email.SomeEmails.emailTo;
import static com.winemall.notification.email.SomeEmails.newCustomer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.OrderEmail.PaymentRequest;
import com.winemall.notification.email.Addressee.Customer;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.SendResult;
import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.starter.web.Paging;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

@NeedsBackends
class EmailRepositoryIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final EmailRepository emails = database.emails;
    private final EmailClaimRepository claims =
            TestSender.claims(database, TestSettings.with(Map.of("per-second", "1000")));

    @Test
    void a_late_page_of_sent_emails_has_no_others() {
        var customer = database.customer("ko");
        database.write(
                IntStream.range(0, 2_400)
                        .mapToObj(i -> about("order-" + i, 1, new Customer(customer)))
                        .toList());
        database.jdbc
                .sql(
                        """
                        update email
                        set status = case when cause like '%1' then 'WITHDRAWN' else 'SENT' end,
                            message_id = id::text
                        where cause not like '%00'
                        """)
                .update();
        var sent = EmailQueryRepository.Filter.of(EmailStatus.SENT);
        var paging = new Paging(21, 100, null, false);

        assertThat(database.queries.list(sent, paging))
                .map(EmailSummary::status)
                .hasSize(37)
                .containsOnly(EmailStatus.SENT);
        assertThat(database.queries.count(sent, paging)).isEqualTo(2_137);
    }

    @Test
    void several_threads_that_write_the_same_emails_write_each_once()
            throws InterruptedException, ExecutionException {
        var customer = database.customer("ko");
        var orders = IntStream.range(0, 100).mapToObj(i -> "order-" + i).toList();
        var start = new CyclicBarrier(4);
        Callable<Void> writer =
                () -> {
                    var shuffled = new ArrayList<>(orders);
                    Collections.shuffle(shuffled);
                    start.await();
                    database.write(
                            shuffled.stream()
                                    .map(order -> about(order, 1, new Customer(customer)))
                                    .toList());
                    return null;
                };

        try (var threads = Executors.newFixedThreadPool(4)) {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, writer))) {
                done.get();
            }
        }

        assertThat(database.count(EmailStatus.PENDING)).isEqualTo(100);
    }

    @Test
    void emails_that_are_written_together_are_due_in_the_order_of_their_causes() {
        var to = new Customer(database.customer("ko"));

        database.write(List.of(about("c", 1, to), about("a", 1, to), about("b", 1, to)));

        assertThat(
                        database.jdbc
                                .sql("select cause from email order by due_at, cause desc")
                                .query(String.class)
                                .list())
                .containsExactly("a", "b", "c");
    }

    @Test
    void an_email_about_an_order_is_stored_without_its_absent_fields() {
        database.write(List.of(emailTo(database.customer("ko"))));

        assertThat(database.jdbc.sql("select content::text from email").query(String.class).list())
                .singleElement()
                .asString()
                .contains("paymentDueAt")
                .doesNotContain("null");
    }

    @Test
    void an_older_version_that_arrives_late_is_left_out() {
        var to = new Customer(database.customer("ko"));
        var canceled = SomeEmails.canceled(CancelReason.OVERDUE);
        var news = new Email(emailTo(to).id(), "order", new Email.Source("saga", 7), to, canceled);

        database.write(List.of(news));
        database.write(List.of(about("order", 5, to), about("another", 5, to)));

        assertThat(causes()).containsExactlyInAnyOrder("order", "another");
    }

    @Test
    void versions_of_two_services_are_not_compared() {
        var to = new Customer(database.customer("ko"));
        var canceled = SomeEmails.canceled(CancelReason.OVERDUE);
        var news = new Email(emailTo(to).id(), "order", new Email.Source("shop", 7), to, canceled);
        var timeless = new Email(emailTo(to).id(), "another", null, to, canceled);

        database.write(List.of(news, timeless));
        database.write(List.of(about("order", 5, to), about("another", 5, to)));

        assertThat(causes()).containsExactlyInAnyOrder("order", "order", "another", "another");
    }

    @Test
    void waiting_emails_are_counted_by_kind_with_the_age_of_the_oldest() {
        var customer = database.customer("ko");
        var age = Duration.ofSeconds(90);
        long start = System.nanoTime();
        database.write(List.of(emailTo(customer), emailTo(customer), emailTo(newCustomer())));
        TestClock.RUNNING.advance(age);

        var waiting = database.queries.waiting();

        assertThat(waiting).containsOnlyKeys(EmailKind.PAYMENT_REQUEST);
        assertThat(waiting.get(EmailKind.PAYMENT_REQUEST).emails()).isEqualTo(2);
        assertThat(waiting.get(EmailKind.PAYMENT_REQUEST).oldestAge())
                .isBetween(age, age.plusNanos(System.nanoTime() - start));
        assertThat(database.count(EmailStatus.WAITING_FOR_ADDRESS)).isEqualTo(1);
    }

    @Test
    void an_email_written_while_the_address_was_being_written_is_found() {
        var customer = newCustomer();
        var email = emailTo(customer);
        database.write(List.of(email));
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.WAITING_FOR_ADDRESS);
        assertThat(database.count(EmailStatus.WAITING_FOR_ADDRESS)).isEqualTo(1);

        insert(customer);
        assertThat(database.overlooked()).isEqualTo(1);

        assertThat(database.recipients.releaseOverlooked()).isEqualTo(1);
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.PENDING);
        assertThat(database.overlooked()).isZero();
    }

    @Test
    void an_email_to_a_deleted_customer_meanwhile_is_not_claimed() {
        var customer = database.customer("ko");
        var email = emailTo(customer);
        var other = emailTo(database.customer("ko"));
        database.write(List.of(email, other));
        deleteAccount(customer);

        var claimed = claim();

        assertThat(claimed).extracting(ClaimedEmail::id).containsExactly(other.id());
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.RECIPIENT_DELETED);
        assertThat(database.summary(email).attempts()).isZero();
        assertThat(database.summary(email).recipient()).isNull();
    }

    @Test
    void an_email_to_a_deleted_customer_is_never_due() {
        var customer = database.customer("ko");
        deleteAccount(customer);
        var email = emailTo(customer);

        database.write(List.of(email));

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.RECIPIENT_DELETED);
        assertThat(resend(email)).isFalse();
    }

    @Test
    void a_sent_email_of_a_deleted_customer_stays_sent_and_is_not_sent_again() {
        var customer = database.customer("ko");
        var email = emailTo(customer);
        database.write(List.of(email));
        var claimed = claim().getFirst();
        claims.finish(List.of(attempt(claimed, new SendResult.Sent("message"))));
        deleteAccount(customer);

        database.recipients.drop(Set.of(customer));

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.SENT);
        assertThat(resend(email)).isFalse();
    }

    @Test
    void an_email_in_doubt_whose_customer_is_deleted_needs_no_operator() {
        var customer = database.customer("ko");
        var unseen = database.customer("ko");
        var email = emailTo(customer);
        var overdue = emailTo(unseen);
        database.write(List.of(email, overdue));
        startSending(claim());
        database.jdbc.sql("update email set due_at = now()").update();
        deleteAccount(unseen);
        assertThat(claims.findInDoubt())
                .extracting(EmailClaimRepository.InDoubt::id)
                .containsExactly(email.id());
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.IN_DOUBT);
        assertThat(database.summary(overdue).status()).isEqualTo(EmailStatus.RECIPIENT_DELETED);

        deleteAccount(customer);
        database.recipients.drop(Set.of(customer));

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.RECIPIENT_DELETED);
        assertThat(database.count("claim is not null or submitted_at is not null")).isZero();
        assertThat(resend(email)).isFalse();
    }

    @Test
    void an_email_uses_the_address_and_language_that_are_known_when_it_is_sent() {
        var customer = database.customer("ko");
        database.write(List.of(emailTo(customer)));
        database.jdbc
                .sql("update customer set locale = 'en-GB', email = 'new@example.com', version = 2")
                .update();

        var claimed = claim().getFirst();

        assertThat(claimed.recipient())
                .isEqualTo(new Recipient("new@example.com", "Jane", Language.ENGLISH));
        assertThat(JsonMapper.shared().readValue(claimed.content(), PaymentRequest.class))
                .isEqualTo(SomeEmails.PAYMENT_REQUEST);
    }

    @Test
    void a_customer_whose_language_the_shop_lacks_gets_english_emails() {
        database.write(List.of(emailTo(database.customer("xx"))));

        assertThat(claim().getFirst().recipient().language()).isEqualTo(Language.ENGLISH);
    }

    @Test
    void a_scheduled_email_is_due_at_its_time_and_not_counted_as_waiting_before() {
        var customer = database.customer("ko");
        var later = SomeEmails.reminder(customer, in(60), in(120));
        var now = SomeEmails.reminder(customer, in(-1), in(60));

        database.write(List.of(later, now));

        assertThat(database.queries.waiting().get(EmailKind.PAYMENT_REMINDER).emails())
                .isEqualTo(1);
        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(now.id());
        assertThat(database.summary(later).status()).isEqualTo(EmailStatus.PENDING);

        TestClock.RUNNING.advance(Duration.ofSeconds(60));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(later.id());
    }

    @Test
    void an_expired_email_is_withdrawn_instead_of_claimed() {
        var email = SomeEmails.reminder(database.customer("ko"), in(-60), in(-1));
        database.write(List.of(email));

        assertThat(claim()).isEmpty();

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.WITHDRAWN);
        assertThat(database.summary(email).attempts()).isZero();
        assertThat(resend(email)).isFalse();
    }

    @Test
    void an_email_that_expires_between_claim_and_call_is_not_sent() {
        var email = SomeEmails.reminder(database.customer("ko"), in(-60), in(60));
        var other = emailTo(database.customer("ko"));
        database.write(List.of(email, other));
        var claimed = claim();
        TestClock.RUNNING.advance(Duration.ofSeconds(61));

        assertThat(startSending(claimed)).containsExactly(other.id());

        database.jdbc.sql("update email set due_at = now() where submitted_at is null").update();
        assertThat(claim()).isEmpty();
        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void settling_a_cause_withdraws_only_its_reminder_and_its_request_to_pay() {
        var customer = database.customer("ko");
        var reminder = SomeEmails.reminderOf("order", customer, in(60), in(120));
        var other = SomeEmails.reminderOf("another", customer, in(60), in(120));
        var accepted = about("order", 1, new Customer(customer));
        var canceled =
                new Email(
                        emails.newId(),
                        "order",
                        null,
                        new Customer(customer),
                        SomeEmails.canceled(CancelReason.OPERATOR));
        database.write(List.of(reminder, other, accepted, canceled));

        assertThat(settle("order", "unheard of")).isEqualTo(2);
        assertThat(settle("order")).isZero();

        assertThat(database.summary(reminder).status()).isEqualTo(EmailStatus.WITHDRAWN);
        assertThat(database.summary(other).status()).isEqualTo(EmailStatus.PENDING);
        assertThat(database.summary(accepted).status()).isEqualTo(EmailStatus.WITHDRAWN);
        assertThat(database.summary(canceled).status()).isEqualTo(EmailStatus.PENDING);
    }

    @Test
    void a_claimed_email_can_be_withdrawn_until_the_call_starts() {
        var customer = database.customer("ko");
        var claimedOnly = SomeEmails.reminderOf("claimed", customer, in(-1), in(120));
        var submitted = SomeEmails.reminderOf("handed", customer, in(-1), in(120));
        database.write(List.of(claimedOnly, submitted));
        var claimed = claim();
        startSending(only(claimed, submitted));

        settle("claimed", "handed");

        assertThat(startSending(only(claimed, claimedOnly))).isEmpty();
        assertThat(database.summary(claimedOnly).status()).isEqualTo(EmailStatus.WITHDRAWN);
        assertThat(database.summary(submitted).status()).isEqualTo(EmailStatus.SENDING);
    }

    @Test
    void a_postponed_email_is_not_retried_once_its_cause_is_settled() {
        var email = SomeEmails.reminderOf("order", database.customer("ko"), in(-1), in(120));
        database.write(List.of(email));
        var claimed = claim();
        startSending(claimed);
        settle("order");
        claims.finish(List.of(attempt(claimed.getFirst(), new SendResult.Postponed("not now"))));

        assertThat(claim()).isEmpty();

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void a_scheduled_email_about_a_settled_cause_is_withdrawn_at_once() {
        settle("order");
        var email = SomeEmails.reminderOf("order", database.customer("ko"), in(-1), in(120));

        database.write(List.of(email));

        assertThat(database.summary(email).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void a_request_to_pay_that_is_written_after_the_payment_is_withdrawn() {
        settle("paid");
        var needless = about("paid", 1, new Customer(database.customer("ko")));

        database.write(List.of(needless));

        assertThat(database.summary(needless).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void a_scheduled_email_written_while_its_cause_is_settled_is_not_sent()
            throws InterruptedException, ExecutionException {
        var customer = database.customer("ko");
        for (int i = 0; i < 50; i++) {
            var cause = "order-" + i;
            var start = new CyclicBarrier(2);
            try (var threads = Executors.newFixedThreadPool(2)) {
                var writing =
                        threads.submit(() -> {
                            start.await();
                            database.write(
                                    List.of(
                                            SomeEmails.reminderOf(
                                                    cause, customer, in(-1), in(120))));
                            return null;
                        });
                var settling =
                        threads.submit(() -> {
                            start.await();
                            return settle(cause);
                        });
                writing.get();
                settling.get();
            }
        }

        assertThat(claim()).isEmpty();

        assertThat(database.count(EmailStatus.WITHDRAWN)).isEqualTo(50);
    }

    @Test
    void an_address_that_becomes_known_does_not_make_an_email_due_before_its_time() {
        var customer = newCustomer();
        var released = SomeEmails.reminder(customer, in(60), in(120));
        database.write(List.of(released));
        insert(customer);
        database.recipients.release(Set.of(customer));

        assertThat(claim()).isEmpty();
        assertThat(database.summary(released).status()).isEqualTo(EmailStatus.PENDING);

        database.jdbc.sql("update email set status = 'WAITING_FOR_ADDRESS'").update();
        assertThat(database.recipients.releaseOverlooked()).isEqualTo(1);
        assertThat(claim()).isEmpty();
    }

    @Test
    void settled_causes_are_deleted_after_a_day() {
        settle("old");
        TestClock.RUNNING.advance(Duration.ofHours(25));
        settle("new");

        new HousekeepingJob(List.of(), database.jdbc, TestClock.RUNNING).purge(database.reminders);

        assertThat(database.jdbc.sql("select cause from settled_cause").query(String.class).list())
                .containsExactly("new");
    }

    @Test
    void more_time_to_pay_also_postpones_a_reminder_that_waits_for_its_address() {
        var customer = newCustomer();
        var deadline = in(60).truncatedTo(ChronoUnit.SECONDS);
        var reminder =
                SomeEmails.reminderOf(SomeEmails.ORDER.toString(), customer, in(-1), deadline);
        database.write(List.of(reminder));

        var later = deadline.plus(Duration.ofHours(1));
        database.reminders.extendPayments(List.of(new PaymentExtended(SomeEmails.ORDER, 2, later)));
        insert(customer);
        database.recipients.release(Set.of(customer));

        assertThat(claim()).isEmpty();
        assertThat(database.count("status = 'PENDING' and expires_at - due_at < '2 minutes'"))
                .isOne();
    }

    @Test
    void a_customer_s_unsent_emails_of_one_kind_can_be_withdrawn() {
        var customer = database.customer("ko");
        var unwanted = restock("wine/restock/3", customer);
        var anotherWine = restock("beer/restock/3", customer);
        var anotherCustomer = restock("wine/restock/3", database.customer("ko"));
        database.write(List.of(unwanted, anotherWine, anotherCustomer));

        assertThat(database.unsent.cancel(customer, EmailKind.RESTOCK, "wine/restock/"))
                .isEqualTo(1);

        assertThat(database.summary(unwanted).status()).isEqualTo(EmailStatus.WITHDRAWN);
        assertThat(database.count(EmailStatus.PENDING)).isEqualTo(2);
    }

    @Test
    void write_returns_the_new_emails() {
        var to = new Customer(database.customer("ko"));
        var first = about("order", 1, to);
        var again = about("order", 1, to);
        var other = about("another", 1, to);

        assertThat(emails.enqueue(List.of(first))).containsExactly(first.id());
        assertThat(emails.enqueue(List.of(again, other))).containsExactly(other.id());
    }

    @Test
    void the_deadline_of_an_order_is_what_its_customer_was_sent() {
        var order = new OrderId(newCustomer().value());
        database.write(List.of(about(order.toString(), 1, new Customer(newCustomer()))));

        assertThat(
                        database.queries.paymentDeadlines(
                                Set.of(order, new OrderId(newCustomer().value()))))
                .isEqualTo(Map.of(order, SomeEmails.DUE));
    }

    private static Instant in(int seconds) {
        return TestClock.now().plusSeconds(seconds);
    }

    private static Email restock(String cause, CustomerId customer) {
        return new Email(
                new EmailId(newCustomer().value()),
                cause,
                null,
                new Customer(customer),
                new NoticeEmail.Restock(
                        new ProductId(newCustomer().value()), LocalizedText.of("Barolo"), 3));
    }

    private int settle(String... causes) {
        return database.transaction.execute(
                _ -> database.reminders.cancelReminders(Set.of(causes)));
    }

    private static List<ClaimedEmail> only(List<ClaimedEmail> claimed, Email email) {
        return claimed.stream().filter(one -> one.id().equals(email.id())).toList();
    }

    private static EmailClaimRepository.Attempt attempt(ClaimedEmail email, SendResult result) {
        return new EmailClaimRepository.Attempt(email, "subject", null, result, Duration.ZERO);
    }

    private List<String> causes() {
        var all = new EmailQueryRepository.Filter(null, null, null, null);
        return database.queries.list(all, new Paging(0, 10, null)).stream()
                .map(EmailSummary::cause)
                .toList();
    }

    private List<ClaimedEmail> claim() {
        return claims.claim(100);
    }

    private Set<EmailId> startSending(List<ClaimedEmail> claimed) {
        return claims.startSending(claimed);
    }

    private boolean resend(Email email) {
        return database.transaction.execute(_ -> database.resends.resend(email.id(), "Tester"));
    }

    private void insert(CustomerId customer) {
        database.jdbc
                .sql("insert into customer values (:id, 1, 'a@example.com', 'A', 'ko', false)")
                .param("id", customer.value())
                .update();
    }

    private void deleteAccount(CustomerId customer) {
        database.jdbc
                .sql(
                        """
                        update customer
                        set deleted = true, email = null, name = null, locale = null
                        where id = :id
                        """)
                .param("id", customer.value())
                .update();
    }
}
