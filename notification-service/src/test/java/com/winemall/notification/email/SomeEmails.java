package com.winemall.notification.email;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.OrderEmail.PaymentRequest;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.notification.sending.Recipient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Emails to test with.
public final class SomeEmails {

    public static final OrderId ORDER =
            new OrderId(UUID.fromString("0190f5b2-0000-7000-8000-00000000cafe"));

    /// Five past two in the afternoon in Seoul, and a few seconds.
    public static final Instant DUE = Instant.parse("2026-03-05T05:05:37Z");

    public static final PaymentRequest PAYMENT_REQUEST =
            new PaymentRequest(
                    ORDER,
                    List.of(
                            new Line(
                                    LocalizedText.of("Château Margaux 2015"),
                                    new Amount(1_250_000),
                                    2,
                                    null),
                            new Line(
                                    LocalizedText.of("Riesling Kabinett"),
                                    new Amount(38_500),
                                    12,
                                    null)),
                    new PromoCode("SPRING"),
                    new Amount(2_962_000),
                    new Amount(100_000),
                    new Amount(2_862_000),
                    DUE,
                    false,
                    null,
                    null);

    public static final CustomerId CUSTOMER =
            new CustomerId(UUID.fromString("0190f5b2-0000-7000-8000-00000000c0de"));

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private SomeEmails() {}

    public static EmailContent canceled(CancelReason reason) {
        return new OrderEmail.OrderCanceled(ORDER, reason, null, null, null);
    }

    /// A refund of an amount, without any bottles.
    public static EmailContent refunded(
            long amount, @Nullable String settlement, @Nullable String message) {
        return new OrderEmail.OrderRefunded(
                ORDER,
                new Amount(amount),
                settlement,
                message,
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
                null);
    }

    /// An email about an order of its own.
    public static Email emailTo(CustomerId customer) {
        return emailTo(new Addressee.Customer(customer));
    }

    public static Email emailTo(Addressee addressee) {
        return about(UuidCreator.getTimeOrderedEpoch().toString(), 1, addressee);
    }

    public static Email about(String cause, long version, Addressee addressee) {
        return new Email(
                new EmailId(UuidCreator.getTimeOrderedEpoch()),
                cause,
                new Email.Source("saga", version),
                addressee,
                PAYMENT_REQUEST);
    }

    /// A reminder of an order of its own.
    public static Email reminder(CustomerId customer, Instant dueAt, Instant expiresAt) {
        return reminderOf(UuidCreator.getTimeOrderedEpoch().toString(), customer, dueAt, expiresAt);
    }

    public static Email reminderOf(
            String cause, CustomerId customer, Instant dueAt, Instant expiresAt) {
        return new Email(
                new EmailId(UuidCreator.getTimeOrderedEpoch()),
                cause,
                new Email.Source("saga", 1),
                new Addressee.Customer(customer),
                new OrderEmail.PaymentReminder(ORDER, expiresAt),
                new Email.Schedule(dueAt, expiresAt));
    }

    public static CustomerId newCustomer() {
        return new CustomerId(UuidCreator.getTimeOrderedEpoch());
    }

    /// As claimed by a sender.
    public static ClaimedEmail claimed(EmailContent content, Recipient recipient) {
        return claimed(content.kind(), content, recipient);
    }

    public static ClaimedEmail claimed(EmailKind kind, EmailContent content, Recipient recipient) {
        return new ClaimedEmail(
                new EmailId(UUID.fromString("0190f5b2-0000-7000-8000-000000000001")),
                UUID.fromString("0190f5b2-0000-7000-8000-000000000002"),
                kind,
                ORDER.toString(),
                CUSTOMER,
                recipient,
                JSON.writeValueAsString(content),
                1,
                Duration.ZERO);
    }
}
