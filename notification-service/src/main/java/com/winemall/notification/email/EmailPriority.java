package com.winemall.notification.email;

import static java.util.stream.Collectors.joining;

import com.winemall.notification.content.EmailKind;
import java.util.stream.Stream;

/// The order in which due emails are sent. An email gets the last priority that applies to it when
/// it is written, except that [EmailKind#WARNINGS] are always [#ORDINARY].
public enum EmailPriority {
    ORDINARY(0),
    RELEASE_REMINDER(1),
    /// The customer's address is not known to be confirmed. Such accounts cost nothing to make.
    UNCONFIRMED(2),
    /// Announcements, invoices, staff's notices of new orders, the invitations to a group, the
    /// emails that all entrants of a ballot get, and the
    /// [throttled][Email.Schedule#ofWaitlistPosition] confirmations of a long waitlist.
    ANNOUNCEMENT(3),
    /// The customer has had [#SHARE_PER_HOUR] emails within the last hour.
    BEYOND_SHARE(4);

    public static final int SHARE_PER_HOUR = 30;

    /// Queries list the ranks, so that the index scan skips the emails of each that are not due
    /// yet.
    public static final String RANKS =
            Stream.of(values()).map(it -> Integer.toString(it.rank)).collect(joining(", "));

    /// The value of the column `priority`.
    public final int rank;

    EmailPriority(int rank) {
        this.rank = rank;
    }

    static EmailPriority of(Email email) {
        var kind = email.kind();
        if (kind == EmailKind.ANNOUNCEMENT
                || (kind == EmailKind.WAIT_STARTED && email.schedule() != null)
                || kind == EmailKind.INVOICE_ISSUED
                || kind == EmailKind.NEW_ORDER
                || kind == EmailKind.ACCOUNT_INVITATION
                || kind == EmailKind.BALLOT_ENTERED
                || kind == EmailKind.BALLOT_ENTRY_WITHDRAWN
                || kind == EmailKind.BALLOT_LISTED
                || kind == EmailKind.BALLOT_LOST) {
            return ANNOUNCEMENT;
        }
        return kind == EmailKind.RELEASE_REMINDER ? RELEASE_REMINDER : ORDINARY;
    }
}
