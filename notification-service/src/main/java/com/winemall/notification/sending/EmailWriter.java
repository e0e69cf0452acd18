package com.winemall.notification.sending;

import com.winemall.notification.provider.Email;

/// Renders a mail in its recipient's language.

public interface EmailWriter {

    Email write(ClaimedMail mail);
}
