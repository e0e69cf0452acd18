package com.winemall.tokens;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A JWT denylist entry that identifies a user's revoked access tokens. user-service lists these at
/// `/revocations` until the tokens have expired.
///
/// A revocation is bounded in size, however often its user logs out. Once it has [#LOGINS_MAX]
/// sessions, it also includes all tokens that were issued before the earliest of them ended. Active
/// sessions then need a token refresh.
///
/// @param customerId the subject of the tokens
/// @param firstVersion the lowest valid user version; tokens for earlier versions are revoked, for
///   example after a password change, role removal or account deletion
/// @param logins the most recently ended sessions, latest first
public record Revocation(String customerId, long firstVersion, List<EndedLogin> logins) {

    /// The claim of an access token that has the user's version. A token without it has version 0.
    public static final String VERSION_CLAIM = "ver";

    /// The session ID claim.
    public static final String LOGIN_CLAIM = "sid";

    /// The claim that has `iat` in milliseconds, so that a refresh helps within the same second.
    public static final String ISSUED_CLAIM = "iat_ms";

    public static final int LOGINS_MAX = 10;

    public Revocation {
        logins =
                logins.stream()
                        .distinct()
                        .sorted(Comparator.comparingLong(EndedLogin::endedAtMillis).reversed())
                        .limit(LOGINS_MAX)
                        .toList();
    }

    /// Returns a revocation that includes the tokens of both.
    ///
    /// @param other another revocation for the same user
    public Revocation and(Revocation other) {
        return new Revocation(
                customerId,
                Math.max(firstVersion, other.firstVersion),
                Stream.concat(logins.stream(), other.logins.stream()).toList());
    }

    /// @param claims the claims of one of this user's tokens
    public boolean includes(Map<String, Object> claims) {
        return number(claims, VERSION_CLAIM) < firstVersion
                || logins.stream().anyMatch(login -> login.id().equals(claims.get(LOGIN_CLAIM)))
                || (logins.size() == LOGINS_MAX
                        && number(claims, ISSUED_CLAIM) <= logins.getLast().endedAtMillis());
    }

    private static long number(Map<String, Object> claims, String name) {
        return claims.get(name) instanceof Number claim ? claim.longValue() : 0;
    }

    public record EndedLogin(String id, long endedAtMillis) {}
}
