package com.winemall.simulators.ses;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Enforces the sandbox and the quotas of the account. Emails count only while it has a daily
/// quota, and only until a restart.
@Component
class AccountLimiter {

    private static final String AMAZONS_TEST_DOMAIN = "@simulator.amazonses.com";

    private final Deque<Instant> sent = new ArrayDeque<>();
    private AccountSettings settings = AccountSettings.UNLIMITED;

    synchronized AccountSettings settings() {
        return settings;
    }

    synchronized AccountSettings change(UnaryOperator<AccountSettings> change) {
        settings = change.apply(settings);
        if (settings.dailyQuota() < 0) {
            sent.clear();
        }
        return settings;
    }

    synchronized int sentLast24Hours(Instant now) {
        var start = now.minus(Duration.ofHours(24));
        while (!sent.isEmpty() && !sent.getFirst().isAfter(start)) {
            sent.removeFirst();
        }
        return sent.size();
    }

    /// @throws AccountLimitException if the account may not send this email now
    synchronized void count(ReceivedEmail email) {
        if (settings.sandbox() && !Stream.of(email.to().split(", ")).allMatch(this::isVerified)) {
            throw new AccountLimitException(
                    HttpStatus.BAD_REQUEST,
                    "MessageRejected",
                    "Email address is not verified. The following identities failed the check: "
                            + email.to());
        }
        if (settings.dailyQuota() < 0) {
            return;
        }
        if (sentLast24Hours(email.at()) >= settings.dailyQuota()) {
            throw throttled("Daily message quota exceeded.");
        }
        var secondAgo = email.at().minusSeconds(1);
        if (sent.reversed().stream().takeWhile(secondAgo::isBefore).count()
                >= settings.perSecond()) {
            throw throttled("Maximum sending rate exceeded.");
        }
        sent.add(email.at());
    }

    private boolean isVerified(String address) {
        return address.endsWith(AMAZONS_TEST_DOMAIN) || settings.verified().contains(address);
    }

    private static AccountLimitException throttled(String message) {
        return new AccountLimitException(
                HttpStatus.TOO_MANY_REQUESTS, "TooManyRequestsException", message);
    }
}
