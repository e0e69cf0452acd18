package com.winemall.notification.bounce;

import com.winemall.notification.email.EmailId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bounce or complaint.
///
/// @param detail the provider's reason, without addresses
/// @param email the email ID, or null if SES did not echo the email's tags
record EmailFeedback(Kind kind, List<String> addresses, String detail, @Nullable EmailId email) {

    EmailFeedback {
        addresses = List.copyOf(addresses);
    }

    enum Kind {
        PERMANENT_BOUNCE,
        /// A full mailbox, or an email server that was down: further emails may arrive.
        TRANSIENT_BOUNCE,
        COMPLAINT
    }
}
