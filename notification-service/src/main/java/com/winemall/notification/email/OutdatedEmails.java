package com.winemall.notification.email;

/// The SQL that determines which emails a later one has made untrue. Such an email is cancelled if
/// it still waits, and staff cannot send it again.
public final class OutdatedEmails {

    /// The kinds that say where an order's wine is.
    private static final String WHERE_IT_IS =
            "'ORDER_READY', 'READINESS_UNDONE', 'PICKUP_STORE_RELOCATED', 'ORDER_SHIPPED', 'SHIPMENT_UNDONE'";

    /// The kinds that say that an order has ended, or was handed over.
    private static final String GONE =
            "'ORDER_COLLECTED', 'ORDER_CANCELED', 'REPLACEMENT_CANCELED', 'OUT_OF_STOCK'";

    /// The kinds that do nothing but say how to pay an order.
    private static final String HOW_TO_PAY = "'PAYMENT_INSTRUCTIONS', 'PAYMENT_REQUEST_REVISED'";

    /// The kinds that say that an order needs no payment any more.
    private static final String PAID_OR_ENDED =
            "'ORDER_PAID', 'ORDER_CANCELED', 'ORDER_TIMED_OUT', 'OUT_OF_STOCK'";

    /// The kinds about orders that are checked before they are sent, as an SQL list.
    /// `PAYMENT_REQUEST` is checked too, unless it starts the payment window.
    /// [OrderReminderRepository] cancels the other payment requests.
    public static final String CHECKED_KINDS =
            WHERE_IT_IS + ", 'ADDRESS_CHANGED', 'WAIT_STARTED', " + HOW_TO_PAY;

    /// The kinds that wait while an email that they outdate is being sent, as an SQL list.
    public static final String WAITING_KINDS =
            "'SALE_CANCELLED', 'WAITLIST_CLOSED', 'ORDER_COLLECTED', " + HOW_TO_PAY;

    /// A request to pay is outdated by a newer one, and by the payment or the end of its order. The
    /// versions of two services need no comparison, because the saga reports only the first request
    /// and the end of an order. In turn, the request that reopens an order outdates the
    /// confirmation of its mistaken payment.
    private static final String OUTDATES_REQUEST_TO_PAY =
            """
            (earlier.kind in (%s, 'PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT', 'PAYMENT_REMINDER',
                              'OFFLINE_PAYMENT_REMINDER')
             or earlier.kind = 'OFFLINE_PAYMENT_RECORDED'
                and earlier.content ->> 'missing' is not null
             or earlier.kind = 'ORDER_PAID' and later.kind = 'PAYMENT_INSTRUCTIONS')
            and (later.source_service <> earlier.source_service or later.source_version > earlier.source_version)
            """
                    .formatted(HOW_TO_PAY);

    /// Only the latest email about an order's whereabouts or address is true. A relocation has no
    /// pick-up code, so it outdates only another relocation, and the other emails are corrected.
    private static final String OUTDATES_PROGRESS =
            """
            earlier.kind in (%1$s, 'WAIT_STARTED') and later.kind in (%2$s)
            or earlier.kind = 'WAIT_STARTED' and later.kind = 'RESERVED_AFTER_WAIT'
            or later.source_service = earlier.source_service and later.source_version > earlier.source_version
               and later.kind in (%1$s, 'ADDRESS_CHANGED')
               and (earlier.kind = later.kind
                    or earlier.kind in (%1$s) and later.kind <> 'PICKUP_STORE_RELOCATED')
            """
                    .formatted(WHERE_IT_IS, GONE);

    /// The SQL condition that the causes of `earlier` and `later` begin with the same ID.
    static final String SAME_SUBJECT =
            "split_part(later.cause, '/', 1) = split_part(earlier.cause, '/', 1)";

    /// The SQL condition that the email `later` makes the email `earlier` obsolete. The end of a
    /// waitlist outdates the email about a position on it, a sale cancellation outdates the emails
    /// about that sale, and an order's progress outdates the emails about its earlier states.
    ///
    /// The causes of these emails begin with the id of the sale, campaign or order. A customer whom
    /// the waitlist of a release has skipped can join it again, so that end outdates only the email
    /// with the same cause. The waitlist of a campaign ends for good.
    public static final String LATER_OUTDATES_EARLIER =
            """
            later.customer_id = earlier.customer_id
            and %s
            and case when later.kind = 'SALE_CANCELLED'
                         then earlier.kind in ('WAIT_STARTED', 'WAITLIST_CLOSED', 'ALLOCATION_OFFERED',
                                               'ALLOCATION_REMINDER', 'ALLOCATION_REQUEST_NOT_GRANTED',
                                               'BALLOT_LOST', 'BALLOT_ENTERED', 'BALLOT_LISTED')
                              and later.content ->> 'othersStay' is distinct from 'true'
                     when later.kind = 'WAITLIST_CLOSED'
                         then earlier.kind = 'WAIT_STARTED'
                              and (later.cause = earlier.cause
                                   or later.content ->> 'forCoupon' = 'true')
                     else %s or later.kind in (%s, %s) and %s end
            """
                    .formatted(
                            SAME_SUBJECT,
                            OUTDATES_PROGRESS,
                            HOW_TO_PAY,
                            PAID_OR_ENDED,
                            OUTDATES_REQUEST_TO_PAY);

    private OutdatedEmails() {}
}
