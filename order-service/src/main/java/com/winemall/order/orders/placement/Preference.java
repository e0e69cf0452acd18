package com.winemall.order.orders.placement;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads `Prefer: wait=…` (RFC 7240): how many seconds the client will wait for the saga's
/// decision.
final class Preference {

    static final Duration WAIT_MAX = Duration.ofSeconds(30);

    /// The gateway uses the same pattern for its own timeout.
    private static final Pattern WAIT =
            Pattern.compile(
                    "(?:^|[,;])\\s*wait\\s*=\\s*\"?(\\d{1,6})\"?\\s*(?=[,;]|$)",
                    Pattern.CASE_INSENSITIVE);

    private Preference() {}

    /// @param header the `Prefer` header value, which may contain other preferences
    /// @return at most 30 seconds; null without this preference
    static @Nullable Duration wait(@Nullable String header) {
        if (header == null) {
            return null;
        }
        var matcher = WAIT.matcher(header);
        if (!matcher.find()) {
            return null;
        }
        var requested = Duration.ofSeconds(Long.parseLong(matcher.group(1)));
        return requested.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : requested;
    }
}
