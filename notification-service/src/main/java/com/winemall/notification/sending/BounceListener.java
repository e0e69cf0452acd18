package com.winemall.notification.sending;

import com.winemall.notification.mail.MailId;

/// Receives the bounces that a provider reports while a mail is being sent.

public interface BounceListener {

    /// Suppresses the address, so that it gets no further mail. A repeated call changes nothing.
    ///
    /// @param reason the provider's answer, without the address
    void bounced(MailId mail, String address, String reason);
}
