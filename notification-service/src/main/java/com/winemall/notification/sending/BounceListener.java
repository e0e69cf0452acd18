package com.winemall.notification.sending;

import com.winemall.notification.email.EmailId;

/// Receives the bounces that a provider reports while an email is being sent.

public interface BounceListener {

    /// Suppresses the address, so that it gets no further email. A repeated call changes nothing.
    ///
    /// @param reason the provider's response, without the address
    void bounced(EmailId email, String address, String reason);
}
