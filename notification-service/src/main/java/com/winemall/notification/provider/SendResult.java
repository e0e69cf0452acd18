package com.winemall.notification.provider;

/// The result of a request to the email provider.
public sealed interface SendResult {

    /// @param messageId the provider's id
    record Sent(String messageId) implements SendResult {}

    /// Not sent; a later attempt may succeed: a rate limit, an outage.
    record Postponed(String reason) implements SendResult {}

    /// Not sent, because of the shop's account: its quota, its sandbox, or its permission to send.
    /// The email is retried for as long as that lasts.
    record Held(String reason) implements SendResult {}

    /// Not sent; the provider will never accept this email.
    record Failed(String reason) implements SendResult {}

    /// Not sent, because the recipient's address does not exist. Later emails to it are suppressed.
    record Bounced(String reason) implements SendResult {}

    /// Not sent, because the email is no longer true.
    record Obsolete(String reason) implements SendResult {}

    /// The request was sent, and no response came: the provider may have sent it.
    record InDoubt(String reason) implements SendResult {}
}
