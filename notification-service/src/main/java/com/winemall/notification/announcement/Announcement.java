package com.winemall.notification.announcement;

import com.winemall.notification.content.NoticeMail;
import com.winemall.notification.mail.MailQueries.Delivery;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An announcement as it is stored.
///
/// ```
/// DRAFT ◀─▶ SCHEDULED ─▶ SENDING ─▶ SENT
///               └───────────┴─────▶ STOPPED
/// ```
///
/// @param sendAt absent for a draft
/// @param dueAt when [AnnouncementSender] takes its next step; absent if there is none
/// @param changedBy the member of staff who last saved, scheduled or stopped it
record Announcement(
        AnnouncementId id,
        Draft draft,
        Status status,
        @Nullable Instant sendAt,
        @Nullable StopReason stopReason,
        @Nullable Instant dueAt,
        Progress progress,
        String changedBy) {

    static Announcement drafted(AnnouncementId id, Draft draft, String staff) {
        return new Announcement(id, draft, Status.DRAFT, null, null, null, Progress.NONE, staff);
    }

    /// Returns whether its mails may have begun to leave.
    boolean hasBegun() {
        return status != Status.DRAFT && status != Status.SCHEDULED;
    }

    /// Returns false if staff have taken it back or postponed it since it became due.
    boolean needsStep(Instant now) {
        return dueAt != null && sendAt != null && !sendAt.isAfter(now);
    }

    Announcement scheduled(Instant at, String staff) {
        return new Announcement(id, draft, Status.SCHEDULED, at, null, at, progress, staff);
    }

    /// A stopped announcement takes further steps, until none of its mails is left waiting.
    Announcement stopped(StopReason reason, String staff, Instant now) {
        return new Announcement(id, draft, Status.STOPPED, sendAt, reason, now, progress, staff);
    }

    /// Returns the announcement after a step of the sending.
    ///
    /// @param nextStep when to go on if there is more to do
    Announcement after(Progress next, Instant nextStep) {
        boolean isStopped = status == Status.STOPPED;
        boolean isFinished = (isStopped || next.allWritten()) && next.delivery().waiting() == 0;
        var running = isFinished ? Status.SENT : Status.SENDING;
        return new Announcement(
                id,
                draft,
                isStopped ? status : running,
                sendAt,
                stopReason,
                isFinished ? null : nextStep,
                next,
                changedBy);
    }

    enum Status {
        DRAFT,
        SCHEDULED,
        SENDING,
        SENT,
        STOPPED
    }

    enum StopReason {
        STAFF,
        /// The sale is over or was deleted, or all the wines are off sale.
        NOTHING_TO_ANNOUNCE
    }

    /// @param content of the mails that are written so far
    /// @param writtenUntil the id of the last customer whose mail is written
    record Progress(
            NoticeMail.@Nullable Announcement content,
            @Nullable UUID writtenUntil,
            boolean allWritten,
            Delivery delivery) {

        static final Progress NONE = new Progress(null, null, false, new Delivery(0, 0, 0));

        Progress with(Delivery counted) {
            return new Progress(content, writtenUntil, allWritten, counted);
        }
    }
}
