package com.winemall.notification.template;

import com.winemall.contracts.Language;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.MailKind;
import org.jspecify.annotations.Nullable;

/// Renders mails for an operator to read.
public interface MailPreviewRenderer {

    /// Leaves out everything that would let the operator act for the recipient: the tokens of
    /// links, the code for picking up an order, and the link that ends restock notices.
    ///
    /// @param content the JSON of a [MailContent]
    /// @param name the recipient's name
    String read(MailKind kind, String content, @Nullable String name, Language language);

    /// Renders a mail that is not addressed to any customer yet.
    MailPreview preview(MailContent content, Language language);

    /// A rendered email.
    ///
    /// @param subject the subject line
    /// @param text the plain-text body
    /// @param html the HTML body
    record MailPreview(String subject, String text, String html) {}
}
