package com.winemall.tokens;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The period in which an account can take part in sales and campaigns. A person may have several
/// accounts, but can take part in a sale or a campaign with only one of them: the one whose period
/// includes the opening time.
///
/// @param from the start of the period; null for a person's first account
/// @param until the end of the period, exclusive; null for a person's latest account
public record AccountPeriod(@Nullable Instant from, @Nullable Instant until) {

    /// The names of the claims in an access token. A claim is omitted if the period has no limit on
    /// that side.
    public static final String FROM = "account_from";

    public static final String UNTIL = "account_until";

    public static final AccountPeriod UNLIMITED = new AccountPeriod(null, null);

    public boolean includes(Instant opening) {
        return (from == null || !opening.isBefore(from))
                && (until == null || opening.isBefore(until));
    }
}
