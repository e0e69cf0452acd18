package com.winemall.notification.email;

import com.winemall.notification.content.EmailKind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// How fast and how much the shop may send, according to its settings and to the last
/// [ProviderAccount] that this instance has read.
///
/// Bulk emails wait while half of the daily quota is used, which reserves the other half for order
/// emails and login links. The reserve also absorbs what other instances send between two readings.
@Component
public class SendingLimitCache {

    /// The rate if neither the settings nor the provider name one.
    private static final double DEFAULT_PER_SECOND = 14;

    private static final List<String> WITHOUT_BULK = EmailKind.namesOf(kind -> !kind.isBulk());

    private final @Nullable Double perSecondMax;
    private @Nullable ProviderAccount account;
    private boolean isUnreadable;
    private @Nullable Long dailyQuota;
    private long quotaUsed;

    public SendingLimitCache(EmailSettings settings) {
        this.perSecondMax = settings.perSecond();
    }

    public synchronized void update(ProviderAccount read) {
        account = read;
        isUnreadable = false;
        updateQuota(read.dailyQuota(), read.sentLast24Hours());
    }

    /// @param perDay the most emails in any 24 hours; null if there is no limit
    public synchronized void updateQuota(@Nullable Long perDay, long sentLast24Hours) {
        dailyQuota = perDay;
        quotaUsed = sentLast24Hours;
    }

    public synchronized void markUnreadable() {
        isUnreadable = true;
    }

    public synchronized void countClaimed(int emails) {
        quotaUsed += emails;
    }

    /// Returns null if the provider reports nothing, as with SMTP.
    public synchronized @Nullable AccountStatus status() {
        if (isUnreadable) {
            return AccountStatus.UNREADABLE;
        }
        if (account == null) {
            return null;
        }
        return account.sandbox() ? AccountStatus.SANDBOX : AccountStatus.PRODUCTION;
    }

    /// Returns the rate limit of all instances together.
    public synchronized double perSecond() {
        if (account == null) {
            return Objects.requireNonNullElse(perSecondMax, DEFAULT_PER_SECOND);
        }
        return perSecondMax == null
                ? account.perSecond()
                : Math.min(perSecondMax, account.perSecond());
    }

    /// Returns the kinds that may be sent now. While a known quota cannot be read again, its use is
    /// unknown, so bulk emails wait.
    public synchronized List<String> sendableKinds() {
        var quota = bulkQuota();
        return quota != null && (isUnreadable || quota.left() == 0)
                ? WITHOUT_BULK
                : EmailKind.NAMES;
    }

    /// Returns how long this many emails take at the present rate.
    public Duration timeToSend(long emails) {
        return Duration.ofSeconds((long) Math.ceil(emails / perSecond()));
    }

    /// Returns how long this many bulk emails wait for the daily quota, rounded up to whole days.
    public synchronized Duration waitForQuota(long emails) {
        var quota = bulkQuota();
        return quota == null || emails <= quota.left()
                ? Duration.ZERO
                : Duration.ofDays(Math.ceilDiv(emails - quota.left(), quota.perDay()));
    }

    private @Nullable BulkQuota bulkQuota() {
        if (dailyQuota == null) {
            return null;
        }
        long perDay = Math.max(1, dailyQuota / 2);
        return new BulkQuota(perDay, Math.max(0, perDay - quotaUsed));
    }

    private record BulkQuota(long perDay, long left) {}

    public enum AccountStatus {
        PRODUCTION,
        SANDBOX,
        UNREADABLE
    }
}
