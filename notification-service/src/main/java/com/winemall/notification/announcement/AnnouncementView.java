package com.winemall.notification.announcement;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A marketing announcement and its sending progress.
///
/// @param id the announcement ID
/// @param draft the content and audience
/// @param status the announcement status
/// @param sendAt the scheduled send time; absent for a draft
/// @param stopReason why sending stopped, if it did
/// @param recipients the number of customers for whom an email has been created so far
/// @param sent the number of emails sent
/// @param waiting the number of emails not yet sent
/// @param changedBy the staff member who last saved, scheduled or stopped the announcement
record AnnouncementView(
        AnnouncementId id,
        @JsonUnwrapped AnnouncementDraft draft,
        Announcement.Status status,
        @Nullable Instant sendAt,
        Announcement.@Nullable StopReason stopReason,
        int recipients,
        int sent,
        int waiting,
        String changedBy) {}
