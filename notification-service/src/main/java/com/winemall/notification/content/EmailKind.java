package com.winemall.notification.content;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/// Every kind of email. A further one needs a constant here, its [EmailContent], and a template in
/// each language.
public enum EmailKind {
    PAYMENT_REQUEST(OrderEmail.PaymentRequest.class),
    OUT_OF_STOCK(OrderEmail.OutOfStock.class),
    ORDER_CANCELED(OrderEmail.OrderCanceled.class),
    REPLACEMENT_CANCELED(OrderEmail.ReplacementCanceled.class),
    ORDER_TIMED_OUT(OrderEmail.OrderTimedOut.class),
    RESERVED_AFTER_WAIT(OrderEmail.PaymentRequest.class),
    SALE_CANCELLED(OfferEmail.SaleCancelled.class),
    WAIT_STARTED(OfferEmail.WaitStarted.class),
    WAITLIST_CLOSED(OfferEmail.WaitlistClosed.class),
    ALLOCATION_OFFERED(OfferEmail.AllocationOffered.class),
    ALLOCATION_REMINDER(OfferEmail.AllocationReminder.class),
    ALLOCATION_WITHDRAWN(OfferEmail.AllocationWithdrawn.class),
    BALLOT_ENTERED(OfferEmail.BallotEntered.class),
    BALLOT_ENTRY_WITHDRAWN(OfferEmail.BallotEntryWithdrawn.class),
    BALLOT_LISTED(OfferEmail.BallotListed.class),
    BALLOT_LOST(OfferEmail.BallotLost.class),
    BALLOT_WIN_REDUCED(OfferEmail.BallotWinReduced.class),
    BALLOT_ENTRY_EXCLUDED(OfferEmail.BallotEntryExcluded.class),
    BALLOT_ENTRY_READMITTED(OfferEmail.BallotEntryReadmitted.class),
    ALLOCATION_REQUEST_NOT_GRANTED(OfferEmail.AllocationRequestNotGranted.class),
    PAYMENT_REMINDER(OrderEmail.PaymentReminder.class),
    PAYMENT_INSTRUCTIONS(OrderEmail.PaymentInstructions.class),
    PAYMENT_REQUEST_REVISED(OrderEmail.PaymentRequestRevised.class),
    OFFLINE_PAYMENT_REMINDER(OrderEmail.OfflinePaymentReminder.class),
    OFFLINE_PAYMENT_RECORDED(OrderEmail.OfflinePaymentRecorded.class),
    ORDER_PAID(OrderEmail.OrderPaid.class),
    ORDER_REFUNDED(OrderEmail.OrderRefunded.class),
    REFUND_RETURNED(OrderEmail.RefundReturned.class),
    INVOICE_ISSUED(OrderEmail.InvoiceIssued.class),
    ADDRESS_CHANGED(FulfilmentEmail.AddressChanged.class),
    ORDER_SHIPPED(FulfilmentEmail.OrderShipped.class),
    SHIPMENT_UNDONE(FulfilmentEmail.ShipmentUndone.class),
    ORDER_READY(FulfilmentEmail.OrderReady.class),
    READINESS_UNDONE(FulfilmentEmail.ReadinessUndone.class),
    PICKUP_STORE_RELOCATED(FulfilmentEmail.PickupStoreRelocated.class),
    PICKUP_REMINDER(FulfilmentEmail.OrderReady.class),
    ORDER_COLLECTED(FulfilmentEmail.OrderCollected.class),
    WITHDRAWAL_CONFIRMED(FulfilmentEmail.WithdrawalConfirmed.class),
    WITHDRAWAL_RECEIPT(WithdrawalReceiptEmail.class),
    WITHDRAWAL_NOTICE(StaffEmail.WithdrawalNotice.class),
    WITHDRAWAL_ENDED(FulfilmentEmail.WithdrawalEnded.class),
    BECAME_VIP(AccountEmail.BecameVip.class),
    EMAIL_CONFIRMATION(AccountEmail.EmailConfirmation.class),
    SUBSCRIPTION_CONFIRMATION(AccountEmail.SubscriptionConfirmation.class),
    ACCOUNT_EXISTS(AccountEmail.AccountExists.class),
    EMAIL_CHANGE(AccountEmail.EmailChange.class),
    PASSWORD_RESET(AccountEmail.PasswordReset.class),
    PASSWORD_CHANGED(AccountEmail.PasswordChanged.class),
    LOGIN_LINK(AccountEmail.LoginLink.class),
    PASSKEY_ADDED(AccountEmail.PasskeyAdded.class),
    ACCOUNT_DELETED(AccountEmail.AccountDeleted.class),
    STAFF_INVITATION(AccountEmail.StaffInvitation.class),
    ACCOUNT_CLAIM(AccountEmail.AccountClaim.class),
    ACCOUNT_INVITATION(AccountEmail.AccountInvitation.class),
    CONSENT_GIVEN(AccountEmail.ConsentGiven.class),
    CONSENT_WITHDRAWN(AccountEmail.ConsentWithdrawn.class),
    CONSENT_RENEWAL(AccountEmail.ConsentRenewal.class),
    TEST_EMAIL(StaffEmail.TestEmail.class),
    SECURITY_NOTICE(StaffEmail.SecurityNotice.class),
    WEBHOOK_FAILING(StaffEmail.WebhookFailing.class),
    ALERT(StaffEmail.Alert.class),
    NEW_ORDER(StaffEmail.NewOrder.class),
    REFUND_FAILED(StaffEmail.RefundFailed.class),
    PAYMENT_DISPUTED(StaffEmail.PaymentDisputed.class),
    RESTOCK(NoticeEmail.Restock.class),
    RELEASE_REMINDER(NoticeEmail.ReleaseReminder.class),
    ANNOUNCEMENT(NoticeEmail.Announcement.class),
    ANNOUNCEMENT_TEST(NoticeEmail.Announcement.class),
    COUPON_ARRIVED(OfferEmail.CouponArrived.class),
    COUPON_REVOKED(OfferEmail.CouponRevoked.class),
    REPLENISHMENT_FAILED(StaffEmail.ReplenishmentFailed.class),
    AD_SUSPENSION(StaffEmail.AdSuspension.class),
    AD_RESUMPTION(StaffEmail.AdResumption.class);

    /// The kinds that this version knows. Queries filter by them, so that emails of other kinds are
    /// left to instances of the newer version that wrote them.
    public static final List<String> NAMES = Arrays.stream(values()).map(EmailKind::name).toList();

    /// The kinds that are sent only to customers who consent to marketing.
    public static final List<String> NEEDING_CONSENT =
            namesOf(kind -> kind.is(EmailContent.NeedsConsent.class));

    /// The kinds that offer wine without needing a consent. A minor does not get them.
    public static final Set<EmailKind> OFFERS =
            Set.of(
                    RESTOCK,
                    RELEASE_REMINDER,
                    ALLOCATION_OFFERED,
                    ALLOCATION_REMINDER,
                    COUPON_ARRIVED);

    /// The kinds that `EmailQuotaLimiter` never withholds. They follow from a payment or from a
    /// decision of the merchant, or the law demands them.
    public static final Set<EmailKind> ALWAYS_SENT =
            Set.of(
                    SECURITY_NOTICE,
                    WEBHOOK_FAILING,
                    ALERT,
                    OFFLINE_PAYMENT_RECORDED,
                    ORDER_PAID,
                    ORDER_REFUNDED,
                    REFUND_RETURNED,
                    INVOICE_ISSUED,
                    REPLACEMENT_CANCELED,
                    ORDER_SHIPPED,
                    SHIPMENT_UNDONE,
                    ORDER_READY,
                    READINESS_UNDONE,
                    PICKUP_STORE_RELOCATED,
                    PICKUP_REMINDER,
                    ORDER_COLLECTED,
                    WITHDRAWAL_CONFIRMED,
                    WITHDRAWAL_RECEIPT,
                    WITHDRAWAL_ENDED,
                    BECAME_VIP,
                    RESERVED_AFTER_WAIT,
                    SALE_CANCELLED,
                    COUPON_REVOKED,
                    ALLOCATION_OFFERED,
                    ALLOCATION_WITHDRAWN,
                    BALLOT_LISTED,
                    BALLOT_LOST,
                    BALLOT_WIN_REDUCED,
                    BALLOT_ENTRY_EXCLUDED,
                    BALLOT_ENTRY_READMITTED,
                    CONSENT_RENEWAL);

    /// The kinds that warn the administrators. They keep their priority however many emails the
    /// recipient has had.
    public static final Set<EmailKind> WARNINGS = Set.of(ALERT, SECURITY_NOTICE, WEBHOOK_FAILING);

    /// The kinds that are written even if a later event about their cause was reported first,
    /// because no later email takes their place. The confirmation of a payment has the terms of the
    /// contract.
    public static final Set<EmailKind> NEVER_OUTDATED = Set.of(ORDER_PAID);

    private final Class<? extends EmailContent> contentType;

    EmailKind(Class<? extends EmailContent> contentType) {
        this.contentType = contentType;
    }

    public static List<String> namesOf(Predicate<EmailKind> selected) {
        return Arrays.stream(values()).filter(selected).map(EmailKind::name).toList();
    }

    static EmailKind of(EmailContent content) {
        return Arrays.stream(values())
                .filter(kind -> kind.contentType.isInstance(content))
                .findAny()
                .orElseThrow();
    }

    public Class<? extends EmailContent> contentType() {
        return contentType;
    }

    public boolean isAboutOrder() {
        return is(EmailContent.AboutOrder.class);
    }

    public boolean is(Class<? extends EmailContent> type) {
        return type.isAssignableFrom(contentType);
    }

    /// Returns whether the merchant sends this kind to many customers who have not asked for it.
    public boolean isBulk() {
        return this == ANNOUNCEMENT || this == ACCOUNT_INVITATION;
    }

    /// Returns whether a duplicate does less harm than a loss, as for the emails about an order,
    /// money or a login. Marketing is sent at most once.
    public boolean isResentInDoubt() {
        return switch (this) {
            case NEW_ORDER,
                    REFUND_FAILED,
                    PAYMENT_DISPUTED,
                    SECURITY_NOTICE,
                    WITHDRAWAL_RECEIPT,
                    WITHDRAWAL_NOTICE ->
                    true;
            case COUPON_ARRIVED,
                    BECAME_VIP,
                    ACCOUNT_INVITATION,
                    CONSENT_GIVEN,
                    CONSENT_WITHDRAWN,
                    CONSENT_RENEWAL ->
                    false;
            default -> isAboutOrder() || is(OfferEmail.class) || is(AccountEmail.class);
        };
    }

    /// File name of its template without the extension: `payment-request`.
    public String templateName() {
        var template =
                switch (this) {
                    // A test has to look exactly like the announcement.
                    case ANNOUNCEMENT_TEST -> ANNOUNCEMENT;
                    case ACCOUNT_INVITATION -> ACCOUNT_CLAIM;
                    default -> this;
                };
        return template.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
