package com.winemall.notification.announcement;

import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.SendingLimitCache;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Estimates when the last email of an announcement is sent, from the shop's rate, its daily quota
/// and the emails that go first. Emails about orders that are placed in the meantime add to that
/// time.
@Component
class SendTimeEstimator {

    private final AnnouncementRepository announcements;
    private final AudienceRepository audience;
    private final EmailQueryRepository queries;
    private final SendingLimitCache limits;
    private final Clock clock;

    SendTimeEstimator(
            AnnouncementRepository announcements,
            AudienceRepository audience,
            EmailQueryRepository queries,
            SendingLimitCache limits,
            Clock clock) {
        this.announcements = announcements;
        this.audience = audience;
        this.queries = queries;
        this.limits = limits;
        this.clock = clock;
    }

    AnnouncementEstimate of(
            Announcement announcement, NoticeEmail.Announcement content, Instant sendAt) {
        var size = audience.size(announcement.draft().groupId());
        var duration =
                limits.timeToSend(size.recipients())
                        .plus(limits.waitForQuota(queries.backlog() + size.recipients()));
        var lastAt = later(sendAt, endOfEarlierEmails(announcement.id(), sendAt)).plus(duration);
        var sale = content.sale();
        var opensAt = sale != null && sale.release() ? sale.opensAt() : null;
        return new AnnouncementEstimate(
                size.recipients(),
                size.skipped(),
                limits.perSecond(),
                duration.toSeconds(),
                lastAt,
                opensAt,
                opensAt != null && lastAt.isAfter(opensAt));
    }

    /// Returns when the emails that wait now, and the announcements that begin earlier, are sent.
    private Instant endOfEarlierEmails(AnnouncementId id, Instant sendAt) {
        var end = clock.instant().plus(limits.timeToSend(queries.backlog()));
        for (var other :
                announcements.findByStatusAndSendAtLessThanEqualOrderBySendAt(
                        Announcement.Status.SCHEDULED, sendAt)) {
            if (!other.id().equals(id)) {
                end =
                        later(end, Objects.requireNonNull(other.sendAt()))
                                .plus(
                                        limits.timeToSend(
                                                audience.size(other.draft().groupId())
                                                        .recipients()));
            }
        }
        return end;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /// The estimated audience and sending time of an announcement.
    ///
    /// @param recipients the number of customers who would receive it now
    /// @param skipped the number of customers excluded for lack of marketing consent or a
    ///   suppressed address
    /// @param perSecond the sending rate, in emails per second
    /// @param seconds the sending duration at that rate, in seconds, including any days of waiting
    ///   for the daily quota
    /// @param lastAt when the last email would be sent
    /// @param opensAt when the announced release opens; present only for a release
    /// @param late whether the last email would be sent after the release opens
    record AnnouncementEstimate(
            int recipients,
            int skipped,
            double perSecond,
            long seconds,
            Instant lastAt,
            @Nullable Instant opensAt,
            boolean late) {}
}
