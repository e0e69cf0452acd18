package com.winemall.notification.sending;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An email that only this instance may send until its lease ends.
///
/// @param claim the lease's fencing token. Once another instance claims the email, the old token
///   can no longer update it
/// @param customer the customer ID; absent for staff
/// @param content the JSON of an [EmailContent]
/// @param attempts the number of attempts, including this one
/// @param sendIn how long to wait after the claim before sending, to keep to the configured rate
@RecordBuilder
public record ClaimedEmail(
        EmailId id,
        UUID claim,
        EmailKind kind,
        String cause,
        @Nullable CustomerId customer,
        Recipient recipient,
        String content,
        int attempts,
        Duration sendIn)
        implements ClaimedEmailBuilder.With {}
