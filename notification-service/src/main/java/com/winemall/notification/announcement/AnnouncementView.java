package com.winemall.notification.announcement;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An announcement as the HTTP API shows it.
///
/// @param sendAt absent for a draft
/// @param recipients the customers whose mail is written so far
/// @param waiting mails that are not sent yet
/// @param changedBy the member of staff who last saved, scheduled or stopped it
record AnnouncementView(
        AnnouncementId id,
        @JsonUnwrapped Draft draft,
        Announcement.Status status,
        @Nullable Instant sendAt,
        Announcement.@Nullable StopReason stopReason,
        int recipients,
        int sent,
        int waiting,
        String changedBy) {}
