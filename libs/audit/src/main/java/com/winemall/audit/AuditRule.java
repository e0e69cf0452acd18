package com.winemall.audit;

import static com.winemall.audit.AuditRule.Consequence.HOLD;
import static com.winemall.audit.AuditRule.Consequence.NO_HOLD;
import static com.winemall.audit.RepairKind.PUBLISH_OUTCOME;
import static com.winemall.audit.RepairKind.REBUILD_POOL;
import static com.winemall.audit.RepairKind.RESYNC;
import static com.winemall.audit.RepairKind.RETRY_ALLOTMENT;
import static com.winemall.audit.RepairKind.SETTLE_ORDER;
import static com.winemall.audit.SubjectKind.ANNOUNCEMENT;
import static com.winemall.audit.SubjectKind.CAMPAIGN;
import static com.winemall.audit.SubjectKind.EMAIL;
import static com.winemall.audit.SubjectKind.ORDER;
import static com.winemall.audit.SubjectKind.REPLENISHMENT;
import static com.winemall.audit.SubjectKind.SALE;
import static com.winemall.audit.SubjectKind.SERVICE;
import static com.winemall.audit.SubjectKind.USER;
import static com.winemall.audit.SubjectKind.WINE;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Messages;
import java.time.Duration;
import java.util.Set;

/// The rules of the consistency audit. Each declares the subject of its violations, whether they
/// put an order on hold, its grace period in seconds, and its repairs (ADR 15).
///
/// The name of a constant is the rule's ID in findings, metrics and the HTTP API. Its description
/// is in `messages/audit-rules.properties`, and is for display only.
public enum AuditRule {
    // The stock, checked by product-service.
    ON_HAND_MATCHES_LEDGER(WINE, NO_HOLD, 0),
    HELD_MATCHES_HOLDS(WINE, NO_HOLD, 0),
    ALLOTMENT_ADDS_UP(SALE, NO_HOLD, 0),
    WRITE_OFF_IS_IN_LEDGER(SALE, NO_HOLD, 0),
    ORDER_DRAWS_FROM_ALLOTMENT(ORDER, HOLD, 0, SETTLE_ORDER),
    EARMARK_COMES_FIRST(SALE, NO_HOLD, 0),
    SOLD_WITHIN_RECEIVED(WINE, NO_HOLD, 0),
    SOLD_MATCHES_COMMITTED(WINE, NO_HOLD, 0),
    SHORTAGE_IS_IN_LEDGER(WINE, NO_HOLD, 0),
    SHORT_ORDERS_COME_FIRST(WINE, NO_HOLD, 0),
    BACKORDERS_ARE_COUNTED(WINE, NO_HOLD, 0),
    DELIVERY_IS_IN_LEDGER(WINE, NO_HOLD, 0),
    DELIVERIES_ADD_UP(REPLENISHMENT, NO_HOLD, 0),

    // Orders and payments, checked by order-service.
    DUE_ORDER_IS_HANDLED(ORDER, HOLD, 10, SETTLE_ORDER),
    DELIVERY_COST_IS_KEPT(ORDER, HOLD, 0, SETTLE_ORDER),
    PAYMENT_MATCHES_TOTAL(ORDER, HOLD, 0, SETTLE_ORDER),
    RECORDED_MONEY_MATCHES_PAYMENT(ORDER, HOLD, 0, SETTLE_ORDER),
    WITHDRAWAL_WITHIN_ORDER(ORDER, HOLD, 0, SETTLE_ORDER),
    DEFERRAL_HAS_OPEN_RETURN(ORDER, HOLD, 0, SETTLE_ORDER),
    BOX_PAYS_ONE_DELIVERY(ORDER, HOLD, 0, SETTLE_ORDER),
    /// No repair can bring the bottles back, so an operator decides about the refund.
    ENDED_ORDER_HAS_NOT_LEFT(ORDER, HOLD, 0),
    ADJUSTMENT_IS_SETTLED(ORDER, HOLD, 60, SETTLE_ORDER),
    PAID_ORDER_IS_CAPTURED(ORDER, HOLD, 0, SETTLE_ORDER),
    PAYMENT_MATCHES_STATUS(ORDER, HOLD, 0, SETTLE_ORDER),
    PAYING_ORDER_HAS_PAYMENT(ORDER, HOLD, 0, SETTLE_ORDER),
    PAYMENT_MATCHES_PROVIDER(ORDER, HOLD, 10, SETTLE_ORDER),

    // Invoices, checked by order-service. An error in them never holds an order.
    INVOICES_MATCH_BOOKINGS(ORDER, NO_HOLD, 0),
    INVOICE_NUMBERS_HAVE_NO_GAP(ORDER, NO_HOLD, 0),
    EXPORT_LEAVES_VAT_AREA(ORDER, NO_HOLD, 0),

    // Sales, checked by order-service.
    DUE_SALE_IS_HANDLED(SALE, NO_HOLD, 10),
    CANCELLED_SALE_HAS_NO_ORDER(SALE, NO_HOLD, 60),
    ADMISSIONS_ARE_COUNTED(SALE, NO_HOLD, 0, REBUILD_POOL),
    RELEASE_MATCHES_POOL(SALE, NO_HOLD, 0, REBUILD_POOL),
    RELEASE_MATCHES_REDIS(SALE, NO_HOLD, 0, REBUILD_POOL),
    ENTRIES_WITHIN_LIMIT(SALE, NO_HOLD, 0),
    ADMISSION_MATCHES_ORDER(ORDER, HOLD, 0, SETTLE_ORDER),
    DUE_BALLOT_IS_HANDLED(SALE, NO_HOLD, 60),
    BALLOT_WITHIN_LIMITS(SALE, NO_HOLD, 0),
    BALLOT_ORDER_HAS_LOT(ORDER, HOLD, 0, SETTLE_ORDER),
    BALLOT_OUTCOMES_MATCH_ORDERS(SALE, NO_HOLD, 60),
    ALLOCATION_WITHIN_QUANTITY(SALE, NO_HOLD, 0),
    ALLOCATION_WITHIN_SHARES(SALE, NO_HOLD, 0),
    ALLOCATION_LOG_IS_COMPLETE(ORDER, HOLD, 0, SETTLE_ORDER),

    // Coupons, checked by coupon-service.
    USED_COUPON_IS_ASSIGNED(ORDER, HOLD, 0, SETTLE_ORDER),
    COUPONS_WITHIN_ISSUED(CAMPAIGN, NO_HOLD, 0, REBUILD_POOL),
    CAMPAIGN_MATCHES_POOL(CAMPAIGN, NO_HOLD, 0, REBUILD_POOL),
    COUPONS_ARE_COUNTED(CAMPAIGN, NO_HOLD, 0, REBUILD_POOL),
    CAMPAIGN_MATCHES_REDIS(CAMPAIGN, NO_HOLD, 0, REBUILD_POOL),
    CLAIM_HAS_COUPON(CAMPAIGN, NO_HOLD, 0),
    DISCOUNT_CODE_WITHIN_LIMITS(CAMPAIGN, NO_HOLD, 0),

    // Emails, checked by notification-service.
    EMAIL_IS_SENT_ONCE(EMAIL, NO_HOLD, 0),
    EMAIL_LEASE_ENDS(EMAIL, NO_HOLD, 10),
    KNOWN_ADDRESS_IS_USED(EMAIL, NO_HOLD, 10),
    FAILED_EMAIL_HAS_REASON(EMAIL, NO_HOLD, 0),
    ANNOUNCEMENT_BEGINS(ANNOUNCEMENT, NO_HOLD, 300),

    // What several services know about one order or sale, compared by order-orchestrator.
    ORDER_MATCHES_SAGA(ORDER, HOLD, 10, SETTLE_ORDER),
    PLACED_ORDER_HAS_SAGA(ORDER, HOLD, 0, SETTLE_ORDER),
    ENDED_ORDER_HAS_NO_STOCK(ORDER, HOLD, 10, SETTLE_ORDER),
    PAYABLE_ORDER_HAS_STOCK(ORDER, HOLD, 10, SETTLE_ORDER),
    PAID_ORDER_HAS_STOCK(ORDER, HOLD, 10, SETTLE_ORDER),
    COMMITTED_STOCK_IS_PAID(ORDER, HOLD, 10, SETTLE_ORDER),
    ORDER_MATCHES_HOLD(ORDER, HOLD, 10, SETTLE_ORDER),
    ENDED_ORDER_HAS_NO_COUPON(ORDER, HOLD, 10, SETTLE_ORDER),
    PAID_ORDER_HAS_COUPON(ORDER, HOLD, 10, SETTLE_ORDER),
    OUTCOME_HAS_EMAIL(ORDER, NO_HOLD, 10, PUBLISH_OUTCOME, RESYNC),
    EMAILED_ORDER_EXISTS(ORDER, HOLD, 10, SETTLE_ORDER),
    /// No repair may rewrite a booking, so an operator decides who is to get the difference.
    BOOKINGS_MATCH_OWED(ORDER, HOLD, 10),
    SALE_HAS_ITS_UNITS(SALE, NO_HOLD, 0, RETRY_ALLOTMENT),

    // What a service knows only from events, compared by order-orchestrator.
    USER_IS_IN_SYNC(USER, NO_HOLD, 10, RESYNC),
    ADDRESS_HAS_USER(USER, NO_HOLD, 10, RESYNC),
    DELETION_IS_IN_SYNC(USER, NO_HOLD, 10, RESYNC),
    PROGRESS_HAS_EMAIL(ORDER, NO_HOLD, 10, RESYNC),
    SHARE_HAS_OFFER(SALE, NO_HOLD, 10, RESYNC),
    LARGE_ORDER_MAKES_VIP(ORDER, NO_HOLD, 10, RESYNC),
    PACK_SIZE_IS_IN_SYNC(WINE, NO_HOLD, 10, RESYNC),
    /// An order that has lost the record of its shipment would be shipped a second time.
    SHIPMENT_IS_IN_SYNC(ORDER, HOLD, 10, RESYNC),

    // Reported only while they are broken, in the place of a service's own rules.
    USER_SERVICE_RESPONDS(SERVICE, NO_HOLD, 0),
    PRODUCT_SERVICE_RESPONDS(SERVICE, NO_HOLD, 0),
    ORDER_SERVICE_RESPONDS(SERVICE, NO_HOLD, 0),
    COUPON_SERVICE_RESPONDS(SERVICE, NO_HOLD, 0),
    NOTIFICATION_SERVICE_RESPONDS(SERVICE, NO_HOLD, 0);

    private static final Messages TEXTS = Messages.named("audit-rules");

    private final SubjectKind subjectKind;
    private final Consequence consequence;
    private final Duration grace;

    @SuppressWarnings("ImmutableEnumChecker") // The set cannot be changed.
    private final Set<RepairKind> repairs;

    AuditRule(
            SubjectKind subjectKind,
            Consequence consequence,
            int graceSeconds,
            RepairKind... repairs) {
        this.subjectKind = subjectKind;
        this.consequence = consequence;
        this.grace = Duration.ofSeconds(graceSeconds);
        this.repairs = Set.of(repairs);
    }

    public SubjectKind subjectKind() {
        return subjectKind;
    }

    /// Whether an open finding blocks the shipment and refund of its order.
    public boolean holdsOrder() {
        return consequence == HOLD;
    }

    /// How long a difference may last before it is a violation.
    public Duration grace() {
        return grace;
    }

    public Set<RepairKind> repairs() {
        return repairs;
    }

    /// Returns the rule as operators read it, with its grace period.
    public LocalizedText title() {
        var sentence = TEXTS.inAllLanguages(name());
        return grace.isZero()
                ? sentence
                : TEXTS.inAllLanguages("withGrace", sentence, grace.toSeconds());
    }

    enum Consequence {
        /// The bottles or the money of the order are in doubt.
        HOLD,
        NO_HOLD
    }
}
