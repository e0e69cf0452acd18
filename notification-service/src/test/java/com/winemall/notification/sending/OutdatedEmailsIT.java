package com.winemall.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailDatabase;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.OpenTransaction;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.SendResult;
import com.winemall.test.LockWaits;
import com.winemall.test.NeedsBackends;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// The emails about a waitlist, a payment or a pick-up never reach a customer in an order that
/// misleads.
@NeedsBackends
class OutdatedEmailsIT {

    private final EmailDatabase database = EmailDatabase.empty();
    private final EmailClaimRepository claims =
            TestSender.claims(database, TestSettings.with(Map.of("per-second", "1000")));
    private final CustomerId customer = database.customer("en");

    private final Email joined = joined("noon/notice/7", customer);
    private final Email closed =
            email("noon/notice/7", customer, new OfferEmail.WaitlistClosed("Noon", false, null));
    private final Email cancellation =
            email(
                    "noon/notice/0",
                    customer,
                    new OfferEmail.SaleCancelled("Noon", "Corked.", null, false));
    private final Email ready = ready(SomeEmails.ORDER);
    private final Email collected =
            email(
                    SomeEmails.ORDER.toString(),
                    customer,
                    new FulfilmentEmail.OrderCollected(SomeEmails.ORDER, SomeEmails.DUE));

    @Test
    void a_place_that_is_reported_after_the_cancellation_is_withdrawn() {
        database.write(List.of(cancellation));
        finish(claim(), new SendResult.Sent("1"));

        database.write(List.of(joined));

        assertThat(claim()).isEmpty();
        assertThat(database.summary(joined).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void only_the_cancellation_is_sent_of_the_emails_that_wait_about_its_sale() {
        var offer =
                new OfferEmail.AllocationOffered(
                        "Noon",
                        List.of(
                                new OfferEmail.Share(
                                        new ProductId(SomeEmails.ORDER.value()),
                                        null,
                                        3,
                                        new Amount(1),
                                        null,
                                        null)),
                        null,
                        SomeEmails.DUE,
                        null);
        database.write(List.of(joined, closed, email("noon/notice/8", customer, offer)));
        database.write(List.of(cancellation));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(cancellation.id());
        assertThat(database.count(EmailStatus.WITHDRAWN)).isEqualTo(3);
    }

    @Test
    void a_cancellation_waits_while_the_place_is_being_sent() {
        database.write(List.of(joined));
        var inFlight = claim();
        database.write(List.of(cancellation));
        assertThat(claim()).isEmpty();

        finish(inFlight, new SendResult.Sent("1"));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(cancellation.id());
    }

    @Test
    void a_cancellation_waits_for_a_place_that_another_instance_claims_at_the_same_time() {
        database.write(List.of(joined));

        CompletableFuture<List<ClaimedEmail>> concurrent;
        try (var other = new OpenTransaction(database.transaction)) {
            other.run(() -> assertThat(claim()).hasSize(1));
            database.write(List.of(cancellation));
            concurrent = CompletableFuture.supplyAsync(this::claim);
            await().until(() -> LockWaits.exist(database.jdbc));
        }

        assertThat(concurrent.join()).isEmpty();
        assertThat(database.summary(cancellation).status()).isEqualTo(EmailStatus.PENDING);
    }

    @Test
    void a_claim_that_waited_for_another_instance_takes_the_remaining_emails() {
        CompletableFuture<List<ClaimedEmail>> concurrent;
        try (var other = new OpenTransaction(database.transaction)) {
            other.run(() ->
                    database.jdbc.sql("update email_rate_limit set next_slot_at = now()").update());
            database.write(List.of(joined));
            concurrent = CompletableFuture.supplyAsync(this::claim);
            await().until(() -> LockWaits.exist(database.jdbc));
        }

        assertThat(concurrent.join()).extracting(ClaimedEmail::id).containsExactly(joined.id());
    }

    @Test
    void a_place_that_could_not_be_sent_is_not_retried_after_the_end_of_the_waitlist() {
        database.write(List.of(joined));
        var inFlight = claim();
        database.write(List.of(closed));
        assertThat(claim()).isEmpty();

        finish(inFlight, new SendResult.Postponed("not now"));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(closed.id());
        assertThat(database.summary(joined).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void the_end_of_a_campaign_outdates_the_position_on_its_waitlist() {
        var end =
                email(
                        "spring/notice/9",
                        customer,
                        new OfferEmail.WaitlistClosed("Spring", true, null));

        database.write(List.of(joined("spring/notice/8", customer), end));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(end.id());
    }

    @Test
    void a_new_place_of_a_customer_who_was_passed_over_is_sent() {
        var again = joined("noon/notice/8", customer);

        database.write(List.of(closed, again));

        assertThat(claim())
                .extracting(ClaimedEmail::id)
                .containsExactlyInAnyOrder(closed.id(), again.id());
    }

    @Test
    void a_cancellation_leaves_the_emails_of_other_sales_and_other_customers() {
        var otherSale = joined("evening/notice/7", customer);
        var otherCustomer = joined("noon/notice/8", database.customer("en"));

        database.write(List.of(cancellation, otherSale, otherCustomer));

        assertThat(claim()).hasSize(3);
    }

    @Test
    void a_pick_up_code_that_is_reported_after_the_handover_of_its_order_is_withdrawn() {
        var otherOrder = ready(new OrderId(UUID.randomUUID()));
        database.write(List.of(collected));
        finish(claim(), new SendResult.Sent("1"));

        database.write(List.of(ready, otherOrder));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(otherOrder.id());
        assertThat(database.summary(ready).status()).isEqualTo(EmailStatus.WITHDRAWN);
    }

    @Test
    void a_handover_waits_while_the_pick_up_code_is_being_sent() {
        database.write(List.of(ready));
        var inFlight = claim();
        database.write(List.of(collected));
        assertThat(claim()).isEmpty();

        finish(inFlight, new SendResult.Sent("1"));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(collected.id());
    }

    @Test
    void only_the_newest_request_to_pay_is_sent() {
        var newest = request(5);
        database.write(List.of(newest));
        database.write(List.of(request(4)));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(newest.id());
    }

    @Test
    void a_request_to_pay_waits_while_an_older_one_is_being_sent() {
        database.write(List.of(request(4)));
        var inFlight = claim();
        var newest = request(5);
        database.write(List.of(newest));

        assertThat(claim()).isEmpty();
        finish(inFlight, new SendResult.Sent("1"));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(newest.id());
    }

    @Test
    void the_end_of_an_order_outdates_its_requests_to_pay_and_no_other_email() {
        var to = new Addressee.Customer(customer);
        var order = SomeEmails.ORDER.toString();
        var accepted = SomeEmails.about(order, 1, to);
        var request = request(4);
        var timedOut =
                new Email(
                        database.emails.newId(),
                        order,
                        new Email.Source("saga", 2),
                        to,
                        new OrderEmail.OrderTimedOut(SomeEmails.ORDER, null));
        database.write(List.of(accepted, request));
        assertThat(List.of(accepted, request))
                .filteredOn(it -> database.queries.isOutdated(it.id()))
                .containsExactly(accepted);

        database.write(List.of(timedOut));

        assertThat(List.of(accepted, request, timedOut))
                .filteredOn(it -> database.queries.isOutdated(it.id()))
                .containsExactly(accepted, request);
    }

    @Test
    void only_the_latest_email_about_the_whereabouts_of_an_order_is_sent() {
        var undone = progress(7, new FulfilmentEmail.ReadinessUndone(SomeEmails.ORDER));
        var moved =
                progress(
                        8,
                        new FulfilmentEmail.AddressChanged(
                                SomeEmails.ORDER, false, "1 Home-ro", null, null));
        var movedAgain =
                progress(
                        9,
                        new FulfilmentEmail.AddressChanged(
                                SomeEmails.ORDER, false, "2 Home-ro", null, null));

        database.write(List.of(progress(6, ready.content()), undone, moved, movedAgain));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(movedAgain.id());
    }

    @Test
    void a_cancellation_outdates_the_pick_up_code() {
        var canceled =
                email(
                        SomeEmails.ORDER.toString(),
                        customer,
                        new OrderEmail.OrderCanceled(
                                SomeEmails.ORDER, CancelReason.OPERATOR, null, null, null));

        database.write(List.of(ready, canceled));

        assertThat(claim()).extracting(ClaimedEmail::id).containsExactly(canceled.id());
    }

    private Email progress(long version, EmailContent content) {
        return new Email(
                database.emails.newId(),
                SomeEmails.ORDER + "/" + version,
                new Email.Source("order-service", version),
                new Addressee.Customer(customer),
                content);
    }

    private Email request(long version) {
        return new Email(
                database.emails.newId(),
                SomeEmails.ORDER + "/" + version,
                new Email.Source("order-service", version),
                new Addressee.Customer(customer),
                new OrderEmail.PaymentRequestRevised(
                        SomeEmails.ORDER,
                        PaymentMethod.TRANSFER,
                        new Amount(version),
                        SomeEmails.DUE,
                        null,
                        null,
                        null));
    }

    private Email ready(OrderId order) {
        var store = LocalizedText.of("Seoul");
        return email(
                order + "/6",
                customer,
                new FulfilmentEmail.OrderReady(
                        order, "123456", store, store, store, SomeEmails.DUE, false, false));
    }

    private Email joined(String cause, CustomerId to) {
        return email(cause, to, new OfferEmail.WaitStarted("Noon", 5, "/sales/noon", false, null));
    }

    private Email email(String cause, CustomerId to, EmailContent content) {
        return new Email(database.emails.newId(), cause, null, new Addressee.Customer(to), content);
    }

    private List<ClaimedEmail> claim() {
        return claims.claim(100);
    }

    private void finish(List<ClaimedEmail> emails, SendResult result) {
        claims.startSending(emails);
        claims.finish(
                emails.stream()
                        .map(email ->
                                new EmailClaimRepository.Attempt(
                                        email, "subject", null, result, Duration.ZERO))
                        .toList());
    }
}
