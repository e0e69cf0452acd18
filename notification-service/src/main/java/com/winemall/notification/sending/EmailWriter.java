package com.winemall.notification.sending;

import com.winemall.notification.provider.RenderedEmail;

/// Renders an email in its recipient's language.

public interface EmailWriter {

    RenderedEmail write(ClaimedEmail email);
}
