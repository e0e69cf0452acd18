package com.winemall.notification.sending;

import static com.winemall.notification.email.SomeEmails.DUE;
import static com.winemall.notification.email.SomeEmails.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// An email that the provider may not have got is resent once, if it matters and is still true.
@NeedsBackends
class EmailsInDoubtIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final EmailClaimRepository claims =
            TestSender.claims(database, TestSettings.with(Map.of("per-second", "1000")));
    private final CustomerId customer = database.customer("en");
    private final Email request = email(ORDER.toString(), SomeEmails.PAYMENT_REQUEST);

    @Test
    void emails_about_orders_sales_and_logins_are_resent_and_marketing_is_not() {
        var entry = email("noon/notice/1", new OfferEmail.BallotEntryReadmitted("Noon", "/"));
        var link = loginLink();
        var restock =
                email(
                        "wine/restock/1",
                        new NoticeEmail.Restock(
                                new ProductId(ORDER.value()), LocalizedText.of("Barolo"), 3));
        crashWhileSending(request, entry, link, restock);

        assertThat(resent()).containsExactlyInAnyOrder(request.id(), entry.id(), link.id());
        assertThat(database.summary(restock).status()).isEqualTo(EmailStatus.IN_DOUBT);
    }

    @Test
    void no_kind_that_advertises_is_resent() {
        assertThat(EmailKind.values())
                .filteredOn(
                        it -> it.is(NoticeEmail.class) || it.is(EmailContent.NeedsConsent.class))
                .isNotEmpty()
                .noneMatch(EmailKind::isResentInDoubt);
    }

    @Test
    void a_request_to_pay_an_order_that_was_paid_meanwhile_is_not_resent() {
        crashWhileSending(request);
        database.reminders.cancelReminders(Set.of(ORDER.toString()));

        assertThat(resent()).isEmpty();
        assertThat(database.summary(request).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void the_pick_up_code_of_an_order_that_was_collected_meanwhile_is_not_resent() {
        var store = LocalizedText.of("Seoul");
        var ready =
                email(
                        ORDER + "/6",
                        new FulfilmentEmail.OrderReady(
                                ORDER, "123456", store, store, store, DUE, false, false));
        var collected = email(ORDER.toString(), new FulfilmentEmail.OrderCollected(ORDER, DUE));
        crashWhileSending(ready);
        database.write(List.of(collected));

        assertThat(resent()).containsExactly(collected.id());
        assertThat(database.summary(ready).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void an_exclusion_from_a_ballot_is_not_resent_after_the_readmission() {
        var excluded =
                email(
                        "noon/notice/1",
                        new OfferEmail.BallotEntryExcluded("Noon", "/", "Twice", DUE));
        var readmitted = email("noon/notice/2", new OfferEmail.BallotEntryReadmitted("Noon", "/"));
        crashWhileSending(excluded);
        database.write(List.of(readmitted));

        assertThat(resent()).containsExactly(readmitted.id());
    }

    @Test
    void a_link_is_not_resent_after_a_newer_one_was_requested() {
        crashWhileSending(loginLink());
        var newer = loginLink();
        database.write(List.of(newer));

        assertThat(resent()).containsExactly(newer.id());
    }

    @Test
    void an_expired_link_is_not_resent() {
        crashWhileSending(loginLink());
        TestClock.RUNNING.advance(Duration.ofMinutes(15));

        assertThat(resent()).isEmpty();
    }

    @Test
    void an_email_that_has_been_in_doubt_for_a_day_is_left_to_staff() {
        crashWhileSending(request);
        TestClock.RUNNING.advance(Duration.ofDays(1));

        assertThat(resent()).isEmpty();
        assertThat(database.summary(request).status()).isEqualTo(EmailStatus.IN_DOUBT);
    }

    private void crashWhileSending(Email... emails) {
        database.write(List.of(emails));
        assertThat(claims.startSending(claims.claim(100))).hasSize(emails.length);
        database.jdbc.sql("update email set due_at = now()").update();
        assertThat(claims.findInDoubt()).hasSize(emails.length);
    }

    /// Returns the emails that are sent after the next sweep.
    private List<EmailId> resent() {
        database.resends.resendInDoubt();
        return claims.claim(100).stream().map(ClaimedEmail::id).toList();
    }

    private Email email(String cause, EmailContent content) {
        return new Email(
                database.emails.newId(), cause, null, new Addressee.Customer(customer), content);
    }

    private Email loginLink() {
        var now = TestClock.now();
        return new Email(
                database.emails.newId(),
                customer + "/" + now,
                null,
                new Addressee.Address("jane@example.com", Language.ENGLISH),
                new AccountEmail.LoginLink("token"),
                new Email.Schedule(now, now.plus(Duration.ofMinutes(15))));
    }
}
