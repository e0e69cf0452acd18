package com.winemall.notification.provider;

/// Sends emails through an email provider.
public interface EmailGateway {

    /// Returns within [EmailSettings#sendTimeout]. Reasons in the result never contain the
    /// recipient's address.
    SendResult send(RenderedEmail email);
}
