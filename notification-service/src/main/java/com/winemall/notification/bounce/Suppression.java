package com.winemall.notification.bounce;

import com.winemall.notification.email.EmailId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An entry in the email suppression list.
///
/// @param id the suppression ID
/// @param address the suppressed email address
/// @param cause why the address was suppressed
/// @param detail the details reported by the email provider
/// @param notificationId the ID of the bounced email, if SES reported it
/// @param since when the suppression began
/// @param liftedAt when the suppression was lifted; absent while it is active
/// @param liftedBy the staff member who lifted it
/// @param liftedReason why it was lifted
record Suppression(
        UUID id,
        String address,
        Cause cause,
        String detail,
        @Nullable EmailId notificationId,
        Instant since,
        @Nullable Instant liftedAt,
        @Nullable String liftedBy,
        @Nullable String liftedReason) {

    enum Cause {
        BOUNCE,
        COMPLAINT
    }
}
