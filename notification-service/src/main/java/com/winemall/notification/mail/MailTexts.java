package com.winemall.notification.mail;

import org.jspecify.annotations.Nullable;

/// Renders the text of a mail once more, for an operator to read.
public interface MailTexts {

    /// Leaves out everything that would let the operator act for the recipient: the tokens of
    /// links, the code for picking up an order, and the link that ends restock notices.
    ///
    /// @param content the JSON of a [MailContent]
    /// @param name of the recipient
    String read(MailKind kind, String content, @Nullable String name, MailLanguage language);
}
