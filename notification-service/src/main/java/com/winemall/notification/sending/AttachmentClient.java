package com.winemall.notification.sending;

import com.winemall.notification.provider.Attachment;
import java.util.List;

/// Supplies files for an email. The sender calls each client before each attempt, so this service's
/// database has no copy of them.
public interface AttachmentClient {

    /// Returns none for most emails, and then makes no request.
    List<Attachment> of(ClaimedEmail email) throws UnavailableException;

    /// A file cannot be fetched now, so its email has to wait. Staff read the message.
    final class UnavailableException extends Exception {

        public UnavailableException(String reason) {
            super(reason);
        }
    }
}
