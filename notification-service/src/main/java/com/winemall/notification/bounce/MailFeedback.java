package com.winemall.notification.bounce;

import com.winemall.notification.mail.MailId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bounce or complaint.
///
/// @param detail the provider's reason, without addresses
/// @param mail the email ID, or null if SES did not echo the email's tags
record MailFeedback(Kind kind, List<String> addresses, String detail, @Nullable MailId mail) {

    MailFeedback {
        addresses = List.copyOf(addresses);
    }

    enum Kind {
        PERMANENT_BOUNCE,
        /// A full mailbox, or a mail server that was down: further mails may arrive.
        TRANSIENT_BOUNCE,
        COMPLAINT
    }
}
