package com.winemall.notification.template;

import com.winemall.contracts.Language;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import org.jspecify.annotations.Nullable;

/// Renders emails for an operator to read.
public interface EmailPreviewRenderer {

    /// Leaves out everything that would let the operator act for the recipient: the tokens of
    /// links, the code for picking up an order, and the link that ends restock notices.
    ///
    /// @param content the JSON of an [EmailContent]
    /// @param name the recipient's name
    String read(EmailKind kind, String content, @Nullable String name, Language language);

    /// Renders an email that is not addressed to any customer yet.
    EmailPreview preview(EmailContent content, Language language);

    /// A rendered email.
    ///
    /// @param subject the subject line
    /// @param text the plain-text body
    /// @param html the HTML body
    record EmailPreview(String subject, String text, String html) {}
}
