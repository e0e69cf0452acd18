package com.winemall.notification.sending;

import static com.winemall.notification.mail.SomeMails.about;
import static com.winemall.notification.mail.SomeMails.mailTo;
import static com.winemall.notification.mail.SomeMails.newCustomer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.notification.content.MailKind;
import com.winemall.notification.content.NoticeMail;
import com.winemall.notification.content.OrderMail.PaymentRequest;
import com.winemall.notification.mail.Addressee.Customer;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailDatabase;
import com.winemall.notification.mail.MailId;
import com.winemall.notification.mail.MailQueryRepository;
import com.winemall.notification.mail.MailQueryRepository.MailSummary;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailStatus;
import com.winemall.notification.mail.SomeMails;
import com.winemall.notification.mail.TestSettings;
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
class MailRepositoryIT {

    private final MailDatabase database = MailDatabase.empty();
    private final MailRepository mails = database.mails;
    private final MailClaimRepository claims =
            TestSender.claims(database, TestSettings.with(Map.of("per-second", "1000")));

    @Test
    void several_threads_that_write_the_same_mails_write_each_once()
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

        assertThat(database.count(MailStatus.PENDING)).isEqualTo(100);
    }

    @Test
    void mails_that_are_written_together_are_due_in_the_order_of_their_causes() {
        var to = new Customer(database.customer("ko"));

        database.write(List.of(about("c", 1, to), about("a", 1, to), about("b", 1, to)));

        assertThat(
                        database.jdbc
                                .sql("select cause from mail order by due_at, cause desc")
                                .query(String.class)
                                .list())
                .containsExactly("a", "b", "c");
    }

    @Test
    void an_older_version_that_arrives_late_is_left_out() {
        var to = new Customer(database.customer("ko"));
        var canceled = SomeMails.canceled(CancelReason.OVERDUE);
        var news = new Mail(mailTo(to).id(), "order", new Mail.Source("saga", 7), to, canceled);

        database.write(List.of(news));
        database.write(List.of(about("order", 5, to), about("another", 5, to)));

        assertThat(causes()).containsExactlyInAnyOrder("order", "another");
    }

    @Test
    void versions_of_two_services_are_not_compared() {
        var to = new Customer(database.customer("ko"));
        var canceled = SomeMails.canceled(CancelReason.OVERDUE);
        var news = new Mail(mailTo(to).id(), "order", new Mail.Source("shop", 7), to, canceled);
        var timeless = new Mail(mailTo(to).id(), "another", null, to, canceled);

        database.write(List.of(news, timeless));
        database.write(List.of(about("order", 5, to), about("another", 5, to)));

        assertThat(causes()).containsExactlyInAnyOrder("order", "order", "another", "another");
    }

    @Test
    void waiting_mails_are_counted_by_kind_with_the_age_of_the_oldest() {
        var customer = database.customer("ko");
        var age = Duration.ofSeconds(90);
        long began = System.nanoTime();
        database.write(List.of(mailTo(customer), mailTo(customer), mailTo(newCustomer())));
        TestClock.RUNNING.advance(age);

        var waiting = database.queries.waiting();

        assertThat(waiting).containsOnlyKeys(MailKind.PAYMENT_REQUEST);
        assertThat(waiting.get(MailKind.PAYMENT_REQUEST).mails()).isEqualTo(2);
        assertThat(waiting.get(MailKind.PAYMENT_REQUEST).oldestAge())
                .isBetween(age, age.plusNanos(System.nanoTime() - began));
        assertThat(database.count(MailStatus.WAITING_FOR_ADDRESS)).isEqualTo(1);
    }

    @Test
    void a_mail_written_while_the_address_was_being_written_is_found() {
        var customer = newCustomer();
        var mail = mailTo(customer);
        database.write(List.of(mail));
        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.WAITING_FOR_ADDRESS);
        assertThat(database.count(MailStatus.WAITING_FOR_ADDRESS)).isEqualTo(1);

        insert(customer);
        assertThat(database.overlooked()).isEqualTo(1);

        assertThat(database.recipients.releaseOverlooked()).isEqualTo(1);
        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.PENDING);
        assertThat(database.overlooked()).isZero();
    }

    @Test
    void a_mail_to_a_customer_who_has_left_meanwhile_is_not_claimed() {
        var customer = database.customer("ko");
        var mail = mailTo(customer);
        var other = mailTo(database.customer("ko"));
        database.write(List.of(mail, other));
        leave(customer);

        var claimed = claim();

        assertThat(claimed).extracting(ClaimedMail::id).containsExactly(other.id());
        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.RECIPIENT_LEFT);
        assertThat(database.summary(mail).attempts()).isZero();
        assertThat(database.summary(mail).recipient()).isNull();
    }

    @Test
    void a_mail_to_a_customer_who_has_left_is_never_due() {
        var customer = database.customer("ko");
        leave(customer);
        var mail = mailTo(customer);

        database.write(List.of(mail));

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.RECIPIENT_LEFT);
        assertThat(resend(mail)).isFalse();
    }

    @Test
    void a_sent_mail_of_a_customer_who_has_left_stays_sent_and_is_not_sent_again() {
        var customer = database.customer("ko");
        var mail = mailTo(customer);
        database.write(List.of(mail));
        var claimed = claim().getFirst();
        claims.finish(List.of(attempt(claimed, new SendResult.Sent("message"))));
        leave(customer);

        database.recipients.drop(Set.of(customer));

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.SENT);
        assertThat(resend(mail)).isFalse();
    }

    @Test
    void a_mail_in_doubt_whose_customer_has_left_needs_no_operator() {
        var customer = database.customer("ko");
        var unseen = database.customer("ko");
        var mail = mailTo(customer);
        var overdue = mailTo(unseen);
        database.write(List.of(mail, overdue));
        startSending(claim());
        database.jdbc.sql("update mail set due_at = now()").update();
        leave(unseen);
        assertThat(claims.findInDoubt())
                .extracting(MailClaimRepository.InDoubt::id)
                .containsExactly(mail.id());
        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.IN_DOUBT);
        assertThat(database.summary(overdue).status()).isEqualTo(MailStatus.RECIPIENT_LEFT);

        leave(customer);
        database.recipients.drop(Set.of(customer));

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.RECIPIENT_LEFT);
        assertThat(database.count("claim is not null or handed_at is not null")).isZero();
        assertThat(resend(mail)).isFalse();
    }

    @Test
    void a_mail_uses_the_address_and_language_that_are_known_when_it_is_sent() {
        var customer = database.customer("ko");
        database.write(List.of(mailTo(customer)));
        database.jdbc
                .sql("update customer set locale = 'en-GB', email = 'new@example.com', version = 2")
                .update();

        var claimed = claim().getFirst();

        assertThat(claimed.recipient())
                .isEqualTo(new Recipient("new@example.com", "Jane", Language.ENGLISH));
        assertThat(JsonMapper.shared().readValue(claimed.content(), PaymentRequest.class))
                .isEqualTo(SomeMails.PAYMENT_REQUEST);
    }

    @Test
    void a_customer_whose_language_the_shop_lacks_gets_english_mails() {
        database.write(List.of(mailTo(database.customer("xx"))));

        assertThat(claim().getFirst().recipient().language()).isEqualTo(Language.ENGLISH);
    }

    @Test
    void a_scheduled_mail_is_due_at_its_time_and_not_counted_as_waiting_before() {
        var customer = database.customer("ko");
        var later = SomeMails.reminder(customer, in(60), in(120));
        var now = SomeMails.reminder(customer, in(-1), in(60));

        database.write(List.of(later, now));

        assertThat(database.queries.waiting().get(MailKind.PAYMENT_REMINDER).mails()).isEqualTo(1);
        assertThat(claim()).extracting(ClaimedMail::id).containsExactly(now.id());
        assertThat(database.summary(later).status()).isEqualTo(MailStatus.PENDING);

        TestClock.RUNNING.advance(Duration.ofSeconds(60));

        assertThat(claim()).extracting(ClaimedMail::id).containsExactly(later.id());
    }

    @Test
    void an_expired_mail_is_withdrawn_instead_of_claimed() {
        var mail = SomeMails.reminder(database.customer("ko"), in(-60), in(-1));
        database.write(List.of(mail));

        assertThat(claim()).isEmpty();

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.WITHDRAWN);
        assertThat(database.summary(mail).attempts()).isZero();
        assertThat(resend(mail)).isFalse();
    }

    @Test
    void a_mail_that_expires_between_claim_and_call_is_not_sent() {
        var mail = SomeMails.reminder(database.customer("ko"), in(-60), in(60));
        var other = mailTo(database.customer("ko"));
        database.write(List.of(mail, other));
        var claimed = claim();
        TestClock.RUNNING.advance(Duration.ofSeconds(61));

        assertThat(startSending(claimed)).containsExactly(other.id());

        database.jdbc.sql("update mail set due_at = now() where handed_at is null").update();
        assertThat(claim()).isEmpty();
        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.WITHDRAWN);
    }

    @Test
    void settling_a_cause_withdraws_only_its_reminder_and_its_request_to_pay() {
        var customer = database.customer("ko");
        var reminder = SomeMails.reminderOf("order", customer, in(60), in(120));
        var other = SomeMails.reminderOf("another", customer, in(60), in(120));
        var accepted = about("order", 1, new Customer(customer));
        var canceled =
                new Mail(
                        mails.newId(),
                        "order",
                        null,
                        new Customer(customer),
                        SomeMails.canceled(CancelReason.OPERATOR));
        database.write(List.of(reminder, other, accepted, canceled));

        assertThat(settle("order", "unheard of")).isEqualTo(2);
        assertThat(settle("order")).isZero();

        assertThat(database.summary(reminder).status()).isEqualTo(MailStatus.WITHDRAWN);
        assertThat(database.summary(other).status()).isEqualTo(MailStatus.PENDING);
        assertThat(database.summary(accepted).status()).isEqualTo(MailStatus.WITHDRAWN);
        assertThat(database.summary(canceled).status()).isEqualTo(MailStatus.PENDING);
    }

    @Test
    void a_claimed_mail_can_be_withdrawn_until_the_call_starts() {
        var customer = database.customer("ko");
        var claimedOnly = SomeMails.reminderOf("claimed", customer, in(-1), in(120));
        var handed = SomeMails.reminderOf("handed", customer, in(-1), in(120));
        database.write(List.of(claimedOnly, handed));
        var claimed = claim();
        startSending(only(claimed, handed));

        settle("claimed", "handed");

        assertThat(startSending(only(claimed, claimedOnly))).isEmpty();
        assertThat(database.summary(claimedOnly).status()).isEqualTo(MailStatus.WITHDRAWN);
        assertThat(database.summary(handed).status()).isEqualTo(MailStatus.SENDING);
    }

    @Test
    void a_postponed_mail_is_not_retried_once_its_cause_is_settled() {
        var mail = SomeMails.reminderOf("order", database.customer("ko"), in(-1), in(120));
        database.write(List.of(mail));
        var claimed = claim();
        startSending(claimed);
        settle("order");
        claims.finish(List.of(attempt(claimed.getFirst(), new SendResult.Postponed("not now"))));

        assertThat(claim()).isEmpty();

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.WITHDRAWN);
    }

    @Test
    void a_scheduled_mail_about_a_settled_cause_is_withdrawn_at_once() {
        settle("order");
        var mail = SomeMails.reminderOf("order", database.customer("ko"), in(-1), in(120));

        database.write(List.of(mail));

        assertThat(database.summary(mail).status()).isEqualTo(MailStatus.WITHDRAWN);
    }

    @Test
    void a_request_to_pay_that_is_written_after_the_payment_is_withdrawn() {
        settle("paid");
        var needless = about("paid", 1, new Customer(database.customer("ko")));

        database.write(List.of(needless));

        assertThat(database.summary(needless).status()).isEqualTo(MailStatus.WITHDRAWN);
    }

    @Test
    void a_scheduled_mail_written_while_its_cause_is_settled_is_not_sent()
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
                                            SomeMails.reminderOf(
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

        assertThat(database.count(MailStatus.WITHDRAWN)).isEqualTo(50);
    }

    @Test
    void an_address_that_becomes_known_does_not_make_a_mail_due_before_its_time() {
        var customer = newCustomer();
        var released = SomeMails.reminder(customer, in(60), in(120));
        database.write(List.of(released));
        insert(customer);
        database.recipients.release(Set.of(customer));

        assertThat(claim()).isEmpty();
        assertThat(database.summary(released).status()).isEqualTo(MailStatus.PENDING);

        database.jdbc.sql("update mail set status = 'WAITING_FOR_ADDRESS'").update();
        assertThat(database.recipients.releaseOverlooked()).isEqualTo(1);
        assertThat(claim()).isEmpty();
    }

    @Test
    void settled_causes_are_deleted_after_a_day() {
        settle("old");
        TestClock.RUNNING.advance(Duration.ofHours(25));
        settle("new");

        new HousekeepingJob(List.of(), database.jdbc, TestClock.RUNNING).tidy(database.reminders);

        assertThat(database.jdbc.sql("select cause from settled_cause").query(String.class).list())
                .containsExactly("new");
    }

    @Test
    void more_time_to_pay_also_postpones_a_reminder_that_waits_for_its_address() {
        var customer = newCustomer();
        var deadline = in(60).truncatedTo(ChronoUnit.SECONDS);
        var reminder = SomeMails.reminderOf(SomeMails.ORDER.toString(), customer, in(-1), deadline);
        database.write(List.of(reminder));

        var later = deadline.plus(Duration.ofHours(1));
        database.reminders.extendPayments(
                List.of(new PaymentExtended(SomeMails.ORDER, 2, later, later)));
        insert(customer);
        database.recipients.release(Set.of(customer));

        assertThat(claim()).isEmpty();
        assertThat(database.count("status = 'PENDING' and expires_at - due_at < '2 minutes'"))
                .isOne();
    }

    @Test
    void a_customer_s_unsent_mails_of_one_kind_can_be_withdrawn() {
        var customer = database.customer("ko");
        var unwanted = restock("wine/restock/3", customer);
        var anotherWine = restock("beer/restock/3", customer);
        var anotherCustomer = restock("wine/restock/3", database.customer("ko"));
        database.write(List.of(unwanted, anotherWine, anotherCustomer));

        assertThat(database.unsent.withdraw(customer, MailKind.RESTOCK, "wine/restock/"))
                .isEqualTo(1);

        assertThat(database.summary(unwanted).status()).isEqualTo(MailStatus.WITHDRAWN);
        assertThat(database.count(MailStatus.PENDING)).isEqualTo(2);
    }

    @Test
    void write_returns_the_new_mails() {
        var to = new Customer(database.customer("ko"));
        var first = about("order", 1, to);
        var again = about("order", 1, to);
        var other = about("another", 1, to);

        assertThat(mails.write(List.of(first))).containsExactly(first.id());
        assertThat(mails.write(List.of(again, other))).containsExactly(other.id());
    }

    @Test
    void the_deadline_of_an_order_is_what_its_customer_was_told() {
        var order = new OrderId(newCustomer().value());
        database.write(List.of(about(order.toString(), 1, new Customer(newCustomer()))));

        assertThat(
                        database.queries.paymentDeadlines(
                                Set.of(order, new OrderId(newCustomer().value()))))
                .isEqualTo(Map.of(order, SomeMails.DUE));
    }

    private static Instant in(int seconds) {
        return TestClock.now().plusSeconds(seconds);
    }

    private static Mail restock(String cause, CustomerId customer) {
        return new Mail(
                new MailId(newCustomer().value()),
                cause,
                null,
                new Customer(customer),
                new NoticeMail.Restock(
                        new ProductId(newCustomer().value()), LocalizedText.of("Barolo"), 3));
    }

    private int settle(String... causes) {
        return database.transaction.execute(_ -> database.reminders.settle(Set.of(causes)));
    }

    private static List<ClaimedMail> only(List<ClaimedMail> claimed, Mail mail) {
        return claimed.stream().filter(one -> one.id().equals(mail.id())).toList();
    }

    private static MailClaimRepository.Attempt attempt(ClaimedMail mail, SendResult result) {
        return new MailClaimRepository.Attempt(mail, "subject", null, result, Duration.ZERO);
    }

    private List<String> causes() {
        var all = new MailQueryRepository.Filter(null, null, null, null);
        return database.queries.list(all, new Paging(0, 10, null)).stream()
                .map(MailSummary::cause)
                .toList();
    }

    private List<ClaimedMail> claim() {
        return claims.claim(100);
    }

    private Set<MailId> startSending(List<ClaimedMail> claimed) {
        return claims.startSending(claimed);
    }

    private boolean resend(Mail mail) {
        return database.transaction.execute(_ -> database.resends.resend(mail.id(), "Tester"));
    }

    private void insert(CustomerId customer) {
        database.jdbc
                .sql("insert into customer values (:id, 1, 'a@example.com', 'A', 'ko', false)")
                .param("id", customer.value())
                .update();
    }

    private void leave(CustomerId customer) {
        database.jdbc
                .sql(
                        """
                        update customer
                        set has_left = true, email = null, name = null, locale = null
                        where id = :id
                        """)
                .param("id", customer.value())
                .update();
    }
}
