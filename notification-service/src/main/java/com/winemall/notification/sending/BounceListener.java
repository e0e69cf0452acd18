package com.winemall.notification.sending;

import com.winemall.notification.email.EmailId;

/// Receives the bounces that a provider reports while an email is being sent.
public interface BounceListener {

    /// Suppresses the address, so that it gets no further email. A repeated call changes nothing.
    ///
    /// @param reason the provider's response, without the address
    /// @return false if so many domains bounce that the shop's own server must be at fault. Then
    ///   the address is not suppressed
    boolean bounced(EmailId email, String address, String reason);
}
