package com.winemall.notification.sending;

import com.winemall.notification.provider.RenderedEmail;

/// Renders an email in its recipient's language.

public interface EmailRenderer {

    RenderedEmail render(ClaimedEmail email);
}
