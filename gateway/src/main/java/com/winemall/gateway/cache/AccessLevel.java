package com.winemall.gateway.cache;

import com.winemall.gateway.access.AccessToken;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/// The only caller attribute that the [MicroCache] depends on. Callers at the same level may read
/// the same responses, so they can share a document.
public enum AccessLevel {
    VISITOR,
    USER,
    /// A user who has passed the age check, or one of the staff.
    ADULT;

    /// @param reader a verified token; null for a visitor who is not logged in
    public static AccessLevel of(@Nullable Jwt reader) {
        if (reader == null) {
            return VISITOR;
        }
        return Boolean.TRUE.equals(reader.getClaims().get("adult")) || AccessToken.isOfStaff(reader)
                ? ADULT
                : USER;
    }
}
