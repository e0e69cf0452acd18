package com.winemall.notification.mail;

import static java.util.stream.Collectors.joining;

import com.winemall.notification.content.MailKind;
import java.util.stream.Stream;

/// The order in which due mails are sent. A mail gets the last priority that applies to it when it
/// is written.
public enum MailPriority {
    ORDINARY(0),
    RELEASE_REMINDER(1),
    /// The customer's address is not known to be confirmed. Such accounts cost nothing to make.
    UNCONFIRMED(2),
    /// Announcements, invoices, the invitations to a group, and the mails that all entrants of a
    /// ballot get.
    ANNOUNCEMENT(3),
    /// The customer has had [#SHARE_PER_HOUR] mails within the last hour.
    BEYOND_SHARE(4);

    public static final int SHARE_PER_HOUR = 30;

    /// Queries list the ranks, so that the index scan skips the mails of each that are not due yet.
    public static final String RANKS =
            Stream.of(values()).map(it -> Integer.toString(it.rank)).collect(joining(", "));

    /// The value of the column `priority`.
    public final int rank;

    MailPriority(int rank) {
        this.rank = rank;
    }

    static MailPriority of(MailKind kind) {
        if (kind == MailKind.ANNOUNCEMENT
                || kind == MailKind.INVOICE_ISSUED
                || kind == MailKind.ACCOUNT_INVITATION
                || kind == MailKind.BALLOT_ENTERED
                || kind == MailKind.BALLOT_ENTRY_WITHDRAWN
                || kind == MailKind.BALLOT_LISTED
                || kind == MailKind.BALLOT_LOST) {
            return ANNOUNCEMENT;
        }
        return kind == MailKind.RELEASE_REMINDER ? RELEASE_REMINDER : ORDINARY;
    }
}
