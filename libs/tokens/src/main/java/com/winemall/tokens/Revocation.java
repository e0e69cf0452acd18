package com.winemall.tokens;

import org.springframework.security.oauth2.jwt.Jwt;

/// Says that a member's earlier access tokens are no longer valid, after a new password, a lost
/// role or the deletion of the account. user-service lists these at `/revocations` until the tokens
/// have expired.
///
/// @param customerId the subject of the tokens
/// @param firstVersion tokens that were issued for an earlier version of the member are revoked
public record Revocation(String customerId, long firstVersion) {

    /// The claim of an access token that has the member's version. A token without it has version
    /// 0.
    public static final String VERSION_CLAIM = "ver";

    /// @param token of this member
    public boolean includes(Jwt token) {
        long version =
                token.getClaims().get(VERSION_CLAIM) instanceof Number claim
                        ? claim.longValue()
                        : 0;
        return version < firstVersion;
    }
}
