package com.winemall.notification.invoice;

import static com.winemall.notification.ExternalServices.INVOICES;
import static com.winemall.notification.ExternalServices.ORDERS;
import static com.winemall.notification.ExternalServices.SERVICES;
import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.ExternalServices.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailResendRepository;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.provider.ses.SesServer;
import com.winemall.notification.sending.EmailSending;
import com.winemall.starter.web.Paging;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@NotificationTest
class InvoiceEmailsIT {

    private static final byte[] PDF = {'%', 'P', 'D', 'F', 0, -1};

    private final CustomerId customer = SomeEmails.newCustomer();
    private final OrderId order = new OrderId(UuidCreator.getTimeOrderedEpoch());
    private final String address = customer + "@example.com";
    private final EmailSending sending;
    private final EmailRepository emailRepository;
    private final EmailQueryRepository queries;
    private final EmailResendRepository resends;
    private final JdbcClient jdbc;

    InvoiceEmailsIT(
            EmailSending sending,
            EmailRepository emailRepository,
            EmailQueryRepository queries,
            EmailResendRepository resends,
            JdbcClient jdbc) {
        this.sending = sending;
        this.emailRepository = emailRepository;
        this.queries = queries;
        this.resends = resends;
        this.jdbc = jdbc;
    }

    @AfterEach
    void reset_order_service() {
        SERVICES.isDown = false;
        SERVICES.invoiceResponse.complete(null);
    }

    @Test
    void each_document_is_emailed_once_with_its_pdf_and_behind_urgent_emails() {
        saveCustomer(1, false);
        var invoice = issue("F 2026/7", null);
        INVOICES.send(invoice);
        awaitEmails(1);
        issue("F 2026/8", invoice.number());

        var emails = awaitEmails(2);

        assertThat(stored()).hasSize(2);
        assertThat(emails.getFirst().subject())
                .endsWith("Invoice F 2026/7 for order " + order.number());
        assertThat(emails.getFirst().text()).contains("invoice is attached", "Total: ₩90,000");
        assertThat(emails.getLast().text())
                .contains("Credit note number: F 2026/8", "Corrects invoice: F 2026/7");
        assertThat(emails.getFirst().attachments())
                .singleElement()
                .satisfies(file -> {
                    assertThat(file.get("FileName").asString()).isEqualTo("F-2026-7.pdf");
                    assertThat(file.get("ContentType").asString()).isEqualTo("application/pdf");
                    assertThat(file.get("RawContent").binaryValue()).isEqualTo(PDF);
                });
        assertThat(
                        jdbc.sql("select priority from email where customer_id = ?")
                                .param(customer.value())
                                .query(Integer.class)
                                .set())
                .containsExactly(EmailPriority.ANNOUNCEMENT.rank);
    }

    @Test
    void the_email_waits_while_order_service_is_down_and_says_why() {
        saveCustomer(1, false);
        SERVICES.isDown = true;
        issue("7", null);

        sending.await().until(() -> stored().stream().anyMatch(it -> it.lastError() != null));
        assertThat(stored().getFirst().lastError())
                .isEqualTo("the PDF could not be fetched: order-service responded with 503");
        assertThat(SES.requestsTo(address)).isEmpty();

        SERVICES.isDown = false;
        assertThat(awaitEmails(1).getFirst().attachments()).hasSize(1);
    }

    @Test
    void an_order_service_that_hangs_holds_up_neither_other_emails_nor_many_threads() {
        saveCustomer(1, false);
        SERVICES.invoiceResponse = new CompletableFuture<>();
        int invoices = InvoiceFileClient.REQUESTS_MAX + 2;
        for (int number = 1; number <= invoices; number++) {
            issue(Integer.toString(number), null);
        }
        sending.await()
                .until(() ->
                        stored().stream()
                                .anyMatch(it -> String.valueOf(it.lastError()).endsWith("slow")));

        ORDERS.send(new OrderCollected(order, 9, customer, TestClock.now()));

        assertThat(awaitEmails(1).getFirst().subject()).contains("has been picked up");
        SERVICES.invoiceResponse.complete(null);
        awaitEmails(invoices + 1);
    }

    @Test
    void an_unconfirmed_address_gets_the_invoice_of_its_payment() {
        saveCustomer(1, true);

        issue("7", null);

        assertThat(awaitEmails(1).getFirst().attachments()).hasSize(1);
    }

    @Test
    void a_deleted_customer_gets_no_email() {
        saveCustomer(1, false);
        USERS.send(new CustomerDeleted(customer, 2, TestClock.now()));
        awaitCustomer(2);

        issue("8", "7");

        await().until(() -> !stored().isEmpty());
        assertThat(stored().getFirst().status()).isEqualTo(EmailStatus.RECIPIENT_DELETED);
    }

    @Test
    void a_queued_confirmation_brings_the_invoice_instead_of_a_second_email() {
        saveCustomer(1, false);
        queueConfirmation();

        INVOICES.send(issue("F 7", null));

        var confirmation = awaitEmails(1).getFirst();
        assertThat(confirmation.text()).contains("Order summary", "invoice F 7 is attached");
        assertThat(confirmation.attachments().findValuesAsString("FileName"))
                .containsExactlyInAnyOrder("F-7.pdf", "withdrawal-form.txt");
        awaitStatuses(EmailStatus.SENT, EmailStatus.WITHDRAWN);
    }

    @Test
    void the_confirmation_of_a_payment_has_the_invoice_even_for_an_unconfirmed_address() {
        saveCustomer(1, true);
        queueConfirmation();

        issue("F 7", null);

        var confirmation = awaitEmails(1).getFirst();
        assertThat(confirmation.text()).contains("invoice F 7 is attached");
        assertThat(confirmation.attachments().findValuesAsString("FileName")).hasSize(2);
        awaitStatuses(EmailStatus.SENT, EmailStatus.WITHDRAWN);
    }

    @Test
    void a_missing_pdf_does_not_hold_up_the_confirmation_and_follows_separately() {
        saveCustomer(1, false);
        queueConfirmation();
        SERVICES.isDown = true;

        issue("F 7", null);

        assertThat(awaitEmails(1).getFirst().text())
                .contains("Order summary")
                .doesNotContain("invoice");
        awaitStatuses(EmailStatus.SENT, EmailStatus.PENDING);
        SERVICES.isDown = false;
        TestClock.RUNNING.advance(Duration.ofMinutes(5));
        assertThat(awaitEmails(2).getLast().attachments()).hasSize(1);
    }

    @Test
    void refunds_of_the_same_amount_each_bring_their_own_credit_note_in_one_email() {
        saveCustomer(1, true);
        queueRefund(8);
        queueRefund(9);

        issue("F 8", "F 7");
        issue("F 9", "F 7");

        assertThat(awaitEmails(2))
                .allMatch(it -> it.text().contains("We have issued a refund"))
                .flatExtracting(it -> it.attachments().findValuesAsString("FileName"))
                .containsExactlyInAnyOrder("F-8.pdf", "F-9.pdf");
        awaitStatuses(
                EmailStatus.SENT, EmailStatus.SENT, EmailStatus.WITHDRAWN, EmailStatus.WITHDRAWN);
    }

    @Test
    void a_credit_note_that_has_overtaken_its_refund_is_enclosed_too() {
        saveCustomer(1, false);
        var note =
                new OrderEmail.InvoiceIssued(
                        order, "F 8", true, new Amount(90_000), "F 7", UUID.randomUUID());
        SERVICES.invoices.put(note.attachedInvoice(), PDF);
        queue(order + "/invoice/" + note.attachedInvoice(), note);

        ORDERS.send(
                new OrderEvent.OrderRefunded(
                        order,
                        8,
                        customer,
                        90_000,
                        TestClock.now(),
                        null,
                        null,
                        true,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));

        assertThat(awaitEmails(1).getFirst().text())
                .contains("We have issued a refund", "credit note F 8 is attached");
        awaitStatuses(EmailStatus.SENT, EmailStatus.WITHDRAWN);
    }

    private void queueRefund(long version) {
        queue(
                order + "/" + version,
                new OrderEmail.OrderRefunded(
                        order,
                        new Amount(90_000),
                        null,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        null,
                        null,
                        null,
                        null,
                        null));
    }

    private void queueConfirmation() {
        var now = TestClock.now();
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        List.of(),
                        new Amount(0),
                        null,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        var paid = new OrderEmail.OrderPaid(order, 1, new Amount(90_000), now, contract);
        queue(order.toString(), paid);
    }

    private void queue(String cause, EmailContent content) {
        var to = new Addressee.Customer(customer);
        var tomorrow = new Email.Schedule(TestClock.now().plus(Duration.ofDays(1)), null);
        emailRepository.enqueue(
                List.of(new Email(emailRepository.newId(), cause, null, to, content, tomorrow)));
    }

    private void awaitStatuses(EmailStatus... statuses) {
        await().untilAsserted(() ->
                assertThat(stored())
                        .extracting(EmailSummary::status)
                        .containsExactlyInAnyOrder(statuses));
    }

    /// @param corrects null for an invoice
    private InvoiceIssued issue(String number, String corrects) {
        var issued =
                new InvoiceIssued(
                        UUID.randomUUID(),
                        number,
                        corrects == null ? InvoiceKind.INVOICE : InvoiceKind.CREDIT_NOTE,
                        order,
                        customer,
                        90_000,
                        corrects,
                        TestClock.now());
        SERVICES.invoices.put(issued.invoiceId(), PDF);
        INVOICES.send(issued);
        return issued;
    }

    private void saveCustomer(long version, boolean isUnconfirmed) {
        var accountState = new AccountState(List.of(), false, isUnconfirmed, null);
        USERS.send(
                new CustomerChanged(
                        customer, version, address, "Jane", "en", TestClock.now(), accountState));
        awaitCustomer(version);
    }

    private void awaitCustomer(long version) {
        await().until(() ->
                jdbc.sql("select exists (select from customer where id = ? and version = ?)")
                        .params(customer.value(), version)
                        .query(Boolean.class)
                        .single());
    }

    /// Returns the emails that staff find under the order.
    private List<EmailSummary> stored() {
        var ofOrder = new EmailQueryRepository.Filter(order.toString(), null, null, null);
        return queries.list(ofOrder, new Paging(0, 20, null));
    }

    private List<SesServer.Request> awaitEmails(int count) {
        return sending.await().until(() -> SES.emailsTo(address), emails -> emails.size() == count);
    }
}
