package com.winemall.notification.sending;

import com.winemall.notification.provider.RenderedEmail;

/// Renders an email in its recipient's language.

public interface EmailRenderer {

    /// @throws HeldException if the email must not be sent yet
    RenderedEmail render(ClaimedEmail email);

    /// The email waits for as long as its reason lasts.
    final class HeldException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public HeldException(String reason) {
            super(reason);
        }
    }
}
