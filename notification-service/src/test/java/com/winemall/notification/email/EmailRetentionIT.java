package com.winemall.notification.email;

import static com.winemall.notification.email.SomeEmails.about;
import static com.winemall.notification.email.SomeEmails.newCustomer;
import static com.winemall.notification.email.SomeEmails.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.OrderId;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee.Customer;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.settings.installation.RetentionPeriods;
import com.winemall.starter.web.Paging;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@NeedsBackends
class EmailRetentionIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final EmailRetention retention =
            new EmailRetention(
                    database.jdbc,
                    new RetentionPeriods(Duration.ZERO, Duration.ZERO),
                    TestClock.RUNNING);

    @Test
    void no_address_of_a_former_customer_is_left() {
        var customer = database.customer("ko");
        var other = database.customer("ko");
        database.write(
                List.of(
                        confirmation(customer),
                        confirmation(other),
                        about("order", 1, new Customer(customer))));
        bounce(customer);
        bounce(other);

        retention.eraseAddresses(List.of(customer));

        assertThat(causes()).containsExactlyInAnyOrder(other + "/2026", "order");
        assertThat(
                        database.jdbc
                                .sql("select address from email_suppression")
                                .query(String.class)
                                .list())
                .containsExactly(other + "@example.com");
    }

    @Test
    void emails_about_orders_lose_the_delivery_address_of_a_former_customer() {
        var customer = new Customer(database.customer("ko"));
        var order = new OrderId(newCustomer().value());
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        List.of(),
                        new Amount(0),
                        null,
                        null,
                        null,
                        true,
                        "terms-1",
                        "Sejong-daero",
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        database.write(
                Stream.of(new OrderEmail.OrderPaid(order, 1, new Amount(1), in(0), contract))
                        .map(content ->
                                new Email(
                                        new EmailId(newCustomer().value()),
                                        "order",
                                        null,
                                        customer,
                                        content))
                        .toList());

        retention.eraseAddresses(List.of(customer.id()));

        assertThat(
                        database.jdbc
                                .sql("select string_agg(content::text, '') from email")
                                .query(String.class)
                                .single())
                .contains("terms-1")
                .doesNotContain("Sejong-daero");
    }

    @Test
    void an_email_that_is_written_after_its_customer_is_deleted_has_no_address() {
        var customer = new Customer(database.customer("ko"));
        database.jdbc
                .sql("update customer set deleted = true, email = null, name = null, locale = null")
                .update();
        var content =
                new FulfilmentEmail.AddressChanged(
                        new OrderId(newCustomer().value()), true, "Sejong-daero", null, null);

        database.write(
                List.of(
                        new Email(
                                new EmailId(newCustomer().value()),
                                "order",
                                null,
                                customer,
                                content)));

        assertThat(database.count(EmailStatus.RECIPIENT_DELETED)).isOne();
        assertThat(database.count("content::text like '%Sejong%'")).isZero();
    }

    @Test
    void only_the_fields_that_a_kind_declares_personal_are_erased() {
        var customer = new Customer(database.customer("ko"));
        var order = new OrderId(newCustomer().value());
        database.write(
                Stream.<EmailContent>of(
                                new OrderEmail.OrderCanceled(
                                        order,
                                        CancelReason.PAYMENT_TIMEOUT,
                                        null,
                                        null,
                                        "Dear Kim"),
                                new OrderEmail.ReplacementCanceled(order, false, null, "Dear Kim"),
                                new OfferEmail.BallotEntryExcluded(
                                        "Spring", "/", "Dear Kim", in(0)),
                                new OfferEmail.SaleCancelled("Spring", "Dear all", null, false))
                        .map(it ->
                                new Email(
                                        new EmailId(newCustomer().value()),
                                        it.kind().name(),
                                        null,
                                        customer,
                                        it))
                        .toList());
        assertThat(database.count("content::text like '%Dear Kim%'")).isEqualTo(3);

        retention.eraseAddresses(List.of(customer.id()));

        assertThat(database.count("content::text like '%Dear Kim%'")).isZero();
        assertThat(database.count("content ->> 'message' is not null")).isOne();
        assertThat(database.count("content ->> 'reason' = ''")).isOne();
    }

    @Test
    void a_manual_refund_loses_its_bank_details_but_is_still_shown_as_manual() {
        var customer = new Customer(database.customer("ko"));
        database.write(List.of(refund(customer, "Account 110-000-1"), refund(customer, null)));

        retention.eraseAddresses(List.of(customer.id()));

        assertThat(database.count("content::text like '%110-000-1%'")).isZero();
        assertThat(database.count("content ->> 'settlement' = '…'")).isOne();
        assertThat(database.count("content ->> 'settlement' is null")).isOne();
    }

    private static Email refund(Customer customer, @Nullable String settlement) {
        var id = newCustomer().value();
        return new Email(
                new EmailId(id), id.toString(), null, customer, refunded(1, settlement, null));
    }

    @Test
    void users_see_the_emails_to_them_and_to_their_address() {
        var customer = database.customer("ko");
        var other = database.customer("ko");
        database.write(
                List.of(
                        confirmation(customer),
                        confirmation(other),
                        about("order", 1, new Customer(customer)),
                        about("other", 1, new Customer(other))));

        var own =
                database.queries.list(
                        EmailQueryRepository.Filter.of(customer), new Paging(0, 10, null));

        assertThat(own)
                .extracting(EmailSummary::cause)
                .containsExactlyInAnyOrder("order", customer + "/2026");
    }

    @Test
    void old_emails_are_deleted_those_about_orders_later() {
        var customer = new Customer(database.customer("ko"));
        database.write(List.of(about("order", 1, customer), confirmation(customer.id())));
        database.jdbc.sql("update email set status = 'FAILED'").update();

        retention.deleteEmails(in(-60), in(60), Integer.MAX_VALUE);
        assertThat(causes()).containsExactly("order");

        retention.deleteEmails(in(60), in(60), Integer.MAX_VALUE);
        assertThat(causes()).isEmpty();
    }

    private List<String> causes() {
        var all = new EmailQueryRepository.Filter(null, null, null, null);
        return database.queries.list(all, new Paging(0, 10, null)).stream()
                .map(EmailSummary::cause)
                .toList();
    }

    private static Instant in(int seconds) {
        return TestClock.now().plusSeconds(seconds);
    }

    private static Email confirmation(CustomerId customer) {
        return new Email(
                new EmailId(newCustomer().value()),
                customer + "/2026",
                null,
                new Addressee.Address(customer + "@example.com", Language.KOREAN),
                new AccountEmail.EmailConfirmation("token"));
    }

    private void bounce(CustomerId customer) {
        database.jdbc
                .sql(
                        """
                        insert into email_suppression (id, address, cause, detail, since)
                        values (gen_random_uuid(), :address, 'BOUNCE', 'unknown', now())
                        """)
                .param("address", customer + "@example.com")
                .update();
    }
}
