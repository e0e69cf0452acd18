package com.winemall.notification.content;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Every kind of mail. A further one needs a constant here, its [MailContent], and a template in
/// each language.
public enum MailKind {
    PAYMENT_REQUEST(OrderMail.PaymentRequest.class),
    OUT_OF_STOCK(OrderMail.OutOfStock.class),
    ORDER_CANCELED(OrderMail.OrderCanceled.class),
    REPLACEMENT_CANCELED(OrderMail.ReplacementCanceled.class),
    ORDER_TIMED_OUT(OrderMail.OrderTimedOut.class),
    RESERVED_AFTER_WAIT(OrderMail.PaymentRequest.class),
    SALE_CANCELLED(OfferMail.SaleCancelled.class),
    WAIT_STARTED(OfferMail.WaitStarted.class),
    WAITLIST_CLOSED(OfferMail.WaitlistClosed.class),
    ALLOCATION_OFFERED(OfferMail.AllocationOffered.class),
    ALLOCATION_REMINDER(OfferMail.AllocationReminder.class),
    ALLOCATION_WITHDRAWN(OfferMail.AllocationWithdrawn.class),
    BALLOT_ENTERED(OfferMail.BallotEntered.class),
    BALLOT_ENTRY_WITHDRAWN(OfferMail.BallotEntryWithdrawn.class),
    BALLOT_LISTED(OfferMail.BallotListed.class),
    BALLOT_LOST(OfferMail.BallotLost.class),
    BALLOT_WIN_REDUCED(OfferMail.BallotWinReduced.class),
    BALLOT_ENTRY_EXCLUDED(OfferMail.BallotEntryExcluded.class),
    BALLOT_ENTRY_READMITTED(OfferMail.BallotEntryReadmitted.class),
    ALLOCATION_REQUEST_NOT_GRANTED(OfferMail.AllocationRequestNotGranted.class),
    PAYMENT_REMINDER(OrderMail.PaymentReminder.class),
    PAYMENT_INSTRUCTIONS(OrderMail.PaymentInstructions.class),
    PAYMENT_REQUEST_REVISED(OrderMail.PaymentRequestRevised.class),
    OFFLINE_PAYMENT_REMINDER(OrderMail.OfflinePaymentReminder.class),
    MONEY_RECORDED(OrderMail.MoneyRecorded.class),
    ORDER_PAID(OrderMail.OrderPaid.class),
    ORDER_REFUNDED(OrderMail.OrderRefunded.class),
    INVOICE_ISSUED(OrderMail.InvoiceIssued.class),
    ADDRESS_CHANGED(FulfilmentMail.AddressChanged.class),
    ORDER_SHIPPED(FulfilmentMail.OrderShipped.class),
    SHIPMENT_WITHDRAWN(FulfilmentMail.ShipmentWithdrawn.class),
    ORDER_READY(FulfilmentMail.OrderReady.class),
    READINESS_WITHDRAWN(FulfilmentMail.ReadinessWithdrawn.class),
    STORE_MOVED(FulfilmentMail.StoreMoved.class),
    PICKUP_REMINDER(FulfilmentMail.OrderReady.class),
    ORDER_COLLECTED(FulfilmentMail.OrderCollected.class),
    WITHDRAWAL_CONFIRMED(FulfilmentMail.WithdrawalConfirmed.class),
    WITHDRAWAL_ENDED(FulfilmentMail.WithdrawalEnded.class),
    BECAME_VIP(AccountMail.BecameVip.class),
    EMAIL_CONFIRMATION(AccountMail.EmailConfirmation.class),
    EMAIL_CHANGE(AccountMail.EmailChange.class),
    PASSWORD_RESET(AccountMail.PasswordReset.class),
    LOGIN_LINK(AccountMail.LoginLink.class),
    PASSKEY_ADDED(AccountMail.PasskeyAdded.class),
    ACCOUNT_DELETED(AccountMail.AccountDeleted.class),
    STAFF_INVITATION(AccountMail.StaffInvitation.class),
    ACCOUNT_CLAIM(AccountMail.AccountClaim.class),
    ACCOUNT_INVITATION(AccountMail.AccountInvitation.class),
    CONSENT_GIVEN(AccountMail.ConsentGiven.class),
    CONSENT_WITHDRAWN(AccountMail.ConsentWithdrawn.class),
    CONSENT_RENEWAL(AccountMail.ConsentRenewal.class),
    TEST_MAIL(StaffMail.TestMail.class),
    SECURITY_NOTICE(StaffMail.SecurityNotice.class),
    WEBHOOK_FAILING(StaffMail.WebhookFailing.class),
    DEAD_LETTERS(StaffMail.DeadLetters.class),
    NEW_ORDER(StaffMail.NewOrder.class),
    REFUND_FAILED(StaffMail.RefundFailed.class),
    PAYMENT_DISPUTED(StaffMail.PaymentDisputed.class),
    RESTOCK(NoticeMail.Restock.class),
    RELEASE_REMINDER(NoticeMail.ReleaseReminder.class),
    ANNOUNCEMENT(NoticeMail.Announcement.class),
    ANNOUNCEMENT_TEST(NoticeMail.Announcement.class),
    COUPON_ARRIVED(OfferMail.CouponArrived.class),
    REPLENISHMENT_FAILED(StaffMail.ReplenishmentFailed.class),
    AD_SUSPENSION(StaffMail.AdSuspension.class),
    AD_RESUMPTION(StaffMail.AdResumption.class);

    /// The kinds that this version knows. Queries filter by them, so that mails of other kinds are
    /// left to instances of the newer version that wrote them.
    public static final List<String> NAMES = Arrays.stream(values()).map(MailKind::name).toList();

    /// The kinds that are sent only to customers who consent to marketing.
    public static final List<String> NEEDING_CONSENT =
            Arrays.stream(values())
                    .filter(kind ->
                            MailContent.NeedsConsent.class.isAssignableFrom(kind.contentType))
                    .map(MailKind::name)
                    .toList();

    /// The kinds that offer wine without needing a consent. A minor does not get them.
    public static final Set<MailKind> OFFERS =
            Set.of(
                    RESTOCK,
                    RELEASE_REMINDER,
                    ALLOCATION_OFFERED,
                    ALLOCATION_REMINDER,
                    COUPON_ARRIVED);

    /// The kinds that `MailQuotaLimiter` never withholds. They follow from a payment or from a
    /// decision of the merchant, or the law demands them.
    public static final Set<MailKind> ALWAYS_SENT =
            Set.of(
                    SECURITY_NOTICE,
                    WEBHOOK_FAILING,
                    MONEY_RECORDED,
                    ORDER_PAID,
                    ORDER_REFUNDED,
                    INVOICE_ISSUED,
                    REPLACEMENT_CANCELED,
                    ORDER_SHIPPED,
                    SHIPMENT_WITHDRAWN,
                    ORDER_READY,
                    READINESS_WITHDRAWN,
                    STORE_MOVED,
                    PICKUP_REMINDER,
                    ORDER_COLLECTED,
                    WITHDRAWAL_CONFIRMED,
                    WITHDRAWAL_ENDED,
                    BECAME_VIP,
                    RESERVED_AFTER_WAIT,
                    SALE_CANCELLED,
                    ALLOCATION_OFFERED,
                    ALLOCATION_WITHDRAWN,
                    BALLOT_LISTED,
                    BALLOT_LOST,
                    BALLOT_WIN_REDUCED,
                    BALLOT_ENTRY_EXCLUDED,
                    BALLOT_ENTRY_READMITTED,
                    CONSENT_RENEWAL);

    /// The kinds that are written even if a later event about their cause was reported first,
    /// because no later mail takes their place. The confirmation of a payment has the terms of the
    /// contract.
    public static final Set<MailKind> NEVER_OUTDATED = Set.of(ORDER_PAID);

    private final Class<? extends MailContent> contentType;

    MailKind(Class<? extends MailContent> contentType) {
        this.contentType = contentType;
    }

    static MailKind of(MailContent content) {
        return Arrays.stream(values())
                .filter(kind -> kind.contentType.isInstance(content))
                .findAny()
                .orElseThrow();
    }

    public Class<? extends MailContent> contentType() {
        return contentType;
    }

    public boolean isAboutOrder() {
        return MailContent.AboutOrder.class.isAssignableFrom(contentType);
    }

    /// File name of its template without the extension: `payment-request`.
    public String templateName() {
        var shown =
                switch (this) {
                    // A test has to look exactly like the announcement.
                    case ANNOUNCEMENT_TEST -> ANNOUNCEMENT;
                    case ACCOUNT_INVITATION -> ACCOUNT_CLAIM;
                    default -> this;
                };
        return shown.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
