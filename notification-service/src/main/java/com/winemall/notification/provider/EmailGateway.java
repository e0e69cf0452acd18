package com.winemall.notification.provider;

/// Sends mails through an e-mail provider.
public interface EmailGateway {

    /// Returns within [MailSettings#sendTimeout]. Reasons in the result never contain the
    /// recipient's address.
    SendResult send(Email email);
}
